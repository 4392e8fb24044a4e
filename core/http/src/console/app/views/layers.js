// Which layers a namespace's page shows: those that its running applications report, those of the address, or else the parents.
import { useApi } from '../reading.js';
import { h } from '../preact.js';
import { session } from '../session.js';
import { all, count, link, note, some } from '../ui.js';

const NAMES_MAX = 5;

/** How often a page asks all nodes. */
export const SURVEY_MILLIS = 30_000;

const LISTS_MAX = 5;

/**
 * @typedef {object} Layers
 * @property {string[]} layers the highest first
 * @property {string[]} [layer] the parameter that asks for them; none for the parents, which are the default
 * @property {'chosen' | 'reported' | 'asking' | 'failed' | 'unreported' | 'differing'} source the last four assume the parents
 * @property {Api['LayerLists']} [running]
 */

/** It serves the next page of that namespace until the nodes have answered again. @type {{id: string, running: Api['LayerLists']} | undefined} */
let last;

/** @param {string} ns */
const usual = (ns) => [...new Set([...ns.split('/').map((_, i, all) => all.slice(0, all.length - i).join('/')), 'global'])].filter(Boolean);

/** Returns at once, and again when the nodes have answered. @param {Record<string, string>} at @returns {Layers} */
export function useLayers({ ns, layers: chosen }) {
    const query = { namespaceName: ns };
    const { data, error } = useApi('LayerLists', 'layer-lists/-', { query, everyMillis: SURVEY_MILLIS, dependsOn: ns });
    const id = JSON.stringify([ns, session.value.token]);
    last = data?.lists ? { id, running: data } : last; // a malformed answer would break each later visit
    const running = last?.id === id && !error ? last.running : undefined;
    const parents = usual(ns);
    /** @param {Layers['source']} source */
    const from = (source, layers = parents) => ({
        layers,
        layer: layers.join() === parents.join() ? undefined : layers,
        source,
        running,
    });
    if (chosen) {
        return from('chosen', chosen.split(','));
    } else if (!running) {
        return from(error ? 'failed' : 'asking');
    }
    const { lists } = running;
    return lists.length === 1 ? from('reported', lists[0].layers) : from(lists.length === 0 ? 'unreported' : 'differing');
}

/** @param {Api['LayerList']} list */
const applicationsOf = ({ applications }) =>
    applications.slice(0, NAMES_MAX).join(', ') + (applications.length > NAMES_MAX ? ` and ${applications.length - NAMES_MAX} more` : '') ||
    'a running application';

/** Names the layers and their source, and what may give an application other values. @param {{at: Record<string, string>, shown: Layers, view?: string}} props */
export function LayerNotice({ at, shown: { layers, source, running }, view = 'browse' }) {
    const { lists = [], silent = 0 } = running ?? {};
    const matching = lists.filter((list) => list.layers.join() === layers.join());
    const reporters = matching.map(applicationsOf).join(', ');
    const unreadable = Math.max(0, ...matching.map((list) => list.unreadable));
    /** @param {string[]} [chosen] */
    const place = (chosen) => ({ ns: at.ns, filter: at.filter, order: at.order, layers: chosen?.join() });
    /** @param {Api['LayerList']} list */
    const offer = (list) => h('div', null, link(applicationsOf(list), view, place(list.layers)), `: ${list.layers.join(', ')}`);
    const reasons = {
        chosen: all(`Chosen by you${reporters && `, as reported by ${reporters}`}. `, link('Undo the choice', view, place())),
        reported: `As reported by ${reporters}.`,
        asking: 'Assumed, until the applications have answered.',
        failed: 'Assumed: the applications could not be asked.',
        unreported: 'Assumed: no running application reported its layers.',
        differing: 'Assumed.',
    };
    return all(
        h(
            'p',
            { class: 'layers muted' },
            'Layers, highest first: ',
            layers.map((name, i) => [i > 0 && ', ', i === 0 ? name : link(name, 'browse', { ns: name })]),
            '. ',
            reasons[source],
            silent > 0 && ` ${count(silent, 'node')} did not answer, and may have other layers.`,
        ),
        lists.length > 1 &&
            note(
                source === 'differing' ? 'warn' : 'info',
                'The running applications have different layers, so their values may differ from these. Show those of:',
                some(lists, LISTS_MAX, 'list', (offered) => offered.map(offer)),
            ),
        unreadable > 0 && note('warn', `Applications also get the values of ${count(unreadable, 'layer')} that you may not read.`),
    );
}
