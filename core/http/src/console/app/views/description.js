// Shows and edits what a schema says of a key. An edit is saved at once, since it changes no value.
import { h } from '../preact.js';
import { refresh, send } from '../api.js';
import { Problem } from '../problem.js';
import { loosely } from '../lists.js';
import { Dialog, Shortened, area, button, muted, note, row } from '../ui.js';

const CHARS_MAX = 300;

/**
 * @typedef {object} DescriptionEdit
 * @property {string} described a key, or the name of a list
 * @property {string} text
 * @property {string} [seen] the stored text that the user knows of
 * @property {string} layer whose schema gets it
 * @property {string[]} layers those to choose from
 * @property {string[]} sealedLayers
 * @property {string} base the position that the user saw
 */

/** @param {Api['Entries']} page @param {string} key */
export const descriptionOf = (page, key) => page.descriptions?.find((each) => each.key === key);

/** Names its layer if that is another than the value's. @param {Api['Description'] | undefined} found @param {string} layer */
export function description(found, layer) {
    const source = found?.layer !== layer && h('i', null, ` (from ${found?.layer})`);
    /** @param {number} shown */
    const show = (shown) => h('div', { class: 'muted description' }, found?.text.slice(0, shown), source);
    return found && h(Shortened, { total: found.text.length, first: CHARS_MAX, noun: 'character', show });
}

/**
 * A button for those who may change the schema of the namespace, or of the layer that describes the key or has its value.
 * @param {{page: Api['Entries'], ns: string, name: string, layer: string, edit: (edit: DescriptionEdit) => void}} props
 */
export function DescribeButton({ page, ns, name, layer, edit }) {
    const { describableLayers = [], sealedLayers = [], position } = page;
    const present = descriptionOf(page, name);
    const layers = [...new Set([present?.layer ?? layer, ns])].filter((each) => describableLayers.includes(each));
    const begin = () =>
        edit({ described: name, text: present?.text ?? '', seen: present?.text, layer: layers[0], layers, sealedLayers, base: position });
    return layers.length > 0
        ? button('', begin, { class: 'describe', title: 'Edit the description', 'aria-label': `Describe ${name}` })
        : null;
}

/** @param {{edit: DescriptionEdit, isTyped: boolean, onChange: (edit: DescriptionEdit) => void, onClose: () => void}} props */
export function DescriptionEditor({ edit, isTyped, onChange, onClose }) {
    const { described, text, layer, layers, sealedLayers, base } = edit;
    /** @param {string} ifMatch */
    const put = (ifMatch) =>
        send('Written', 'descriptions/-', { method: 'PUT', query: { namespaceName: layer, key: described }, body: { text }, ifMatch });

    /** Any change of the schema is a conflict, but only one of this description needs the user. @param {unknown} error */
    async function retry(error) {
        if (!Problem.is(error, 'conflict', 'precondition-failed', 'other-epoch')) {
            throw error;
        }
        const { position } = await send('Head', 'head', { query: { sync: true } });
        const stored = await storedDescription(layer, described, position);
        if (stored && stored !== edit.seen && stored !== text) {
            onChange({ ...edit, base: position, seen: stored });
            throw new Error(`Somebody has changed this description meanwhile, to “${stored}”. Save again to replace it with yours.`);
        }
        return put(position);
    }
    const onSubmit = async () => refresh((await put(base).catch(retry)).position);
    /** @param {string} name */
    const choice = (name) =>
        h(
            'label',
            null,
            h('input', { type: 'radio', name: 'layer', checked: name === layer, onChange: () => onChange({ ...edit, layer: name }) }),
            name,
        );
    return h(
        Dialog,
        { title: described, action: 'Save the description', isTyped, onClose, onSubmit },
        area('Description', {
            class: 'prose',
            rows: 5,
            spellcheck: true,
            value: text,
            onInput: (event) => onChange({ ...edit, text: event.currentTarget.value }),
        }),
        row('In the schema of', layers.length > 1 ? layers.map(choice) : h('strong', null, layer)),
        sealedLayers.includes(layer)
            ? note('warn', `The values of ${layer} are sealed, but descriptions are not encrypted. Write no secret here.`)
            : muted('A description is neither encrypted nor masked. An empty one is removed.'),
    );
}

/** Returns the description in the key's own rule, if any. @param {string} namespaceName @param {string} key @param {string} atLeast */
async function storedDescription(namespaceName, key, atLeast) {
    const { rules } = await send('Schema', 'schemas/-', { query: { namespaceName, atLeast } });
    const target = Object.hasOwn(rules, key) ? key : Object.keys(rules).find((other) => loosely(other) === loosely(key));
    const [, quoted, word] = (target && rules[target].match(/(?:^| )description=(?:"((?:[^"\\]|\\.)*)"|(\S+))/)) || [];
    return quoted?.replace(/\\(.)/g, (_, next) => (next === 'n' ? '\n' : next)) ?? word;
}
