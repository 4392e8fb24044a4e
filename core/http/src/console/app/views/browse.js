// What an application sees, and the namespaces below it.
import { h, useState } from '../preact.js';
import { Problem, useApi, useMissingGrant } from '../api.js';
import { addToDraft, draft } from '../draft.js';
import { Form, all, authorship, badge, button, count, field, go, link, loaded, muted, note, pages, row, submit, table } from '../ui.js';
import { value } from '../values.js';
import { KeyEditor } from './key.js';
import { pathTitle } from './tree.js';

/** @param {import('../ui.js').ViewProps} props */
export function Browse({ at }) {
    const below = useApi('Tree', 'tree', { query: { in: at.ns, after: at.below } });
    const hasChildren = Boolean(below.data?.branches.length);
    const list = loaded(below, ({ branches, next }) => [
        table(
            ['Namespace', 'Keys', 'Changed'],
            branches.map(({ path, keys, changed }) => [link(path, 'browse', { ns: path }), keys || '', changed && authorship(changed)]),
            'There is no namespace that you may read yet. Name one below, and add its first key.',
        ),
        pages('browse', at, 'below', next),
    ]);
    if (at.ns) {
        return all(pathTitle(at.ns), h(Entries, { at, hasChildren }), hasChildren && [h('h2', null, 'Below'), list]);
    }
    return all(
        h('h1', null, 'Namespaces'),
        list,
        h(
            Form,
            { onSubmit: ({ ns }) => go('browse', { ns: ns.trim() }) },
            row(field('Open or create a namespace', { name: 'ns', required: true, placeholder: 'prod/acme/orders' }), submit('Open')),
        ),
    );
}

/** @param {{at: Record<string, string>, hasChildren: boolean}} props */
function Entries({ at, hasChildren }) {
    const { ns } = at;
    const query = { namespaceName: ns, filter: at.filter, after: at.after };
    const page = useApi('Entries', 'entries/-', { query });
    const usage = useApi('Usage', page.data ? 'usage/-' : '', {
        query,
        everyMillis: 30_000,
        dependsOn: page.data?.entries.map(({ key, layer }) => [key, layer]),
    }).data;
    const rollouts = useApi('Rollouts', 'rollouts', { query: { open: true } }).data?.rollouts ?? [];
    const missing = useMissingGrant([ns]);
    const drafted = draft.use().filter((change) => change.namespace === ns);
    const [edited, edit] = useState(/** @type {{entry?: Api['Entry'], base: string} | null} */ (null));
    const base = page.data?.position ?? '';
    const needsWrite = { disabled: Boolean(missing) || !base, title: missing };

    /** @param {Api['Entry']} entry */
    function cells(entry) {
        const { key, layer } = entry;
        // Overriding one item would hide the others, and removing one would leave a gap.
        const isInList = /\[\d+]/.test(key);
        const readers = usage?.keys.find((each) => each.key === key && each.layer === layer)?.applications.join(', ');
        /** @param {string} text @param {() => void} action */
        const change = (text, action) => button(text, action, { ...needsWrite, class: 'small', 'aria-label': `${text} ${key}` });
        return [
            all(link(h('code', null, key), 'history', { ns: layer, key }), muted(entry.rule)),
            all(
                value(key, entry.value, page.reveal),
                entry.cut && muted('and more'),
                entry.temporary && badge('warn', 'temporary'),
                drafted.some((each) => each.key === key) && badge('info', 'in the draft'),
            ),
            all(
                layer === ns ? 'here' : link(layer, 'browse', { ns: layer }),
                entry.overrides.length > 0 && muted(`over ${entry.overrides.join(', ')}`),
            ),
            authorship(entry.changed),
            readers ?? muted(usage && usage.silent === 0 ? 'none seen' : 'unknown'),
            row(
                (layer === ns || !isInList) && change(layer === ns ? 'Edit' : 'Override', () => edit({ entry, base })),
                isInList
                    ? muted('In a list: edit as YAML')
                    : layer === ns && change('Remove', () => addToDraft([{ namespace: ns, key, value: null, base }])),
            ),
        ];
    }

    if (hasChildren && Problem.is(page.error, 'denied')) {
        return muted(page.error?.message);
    }
    return all(
        row(
            h(
                Form,
                { onSubmit: ({ filter }) => go('browse', { ns, filter: filter || null }) },
                h('input', {
                    type: 'search',
                    name: 'filter',
                    defaultValue: at.filter,
                    placeholder: 'Filter keys',
                    'aria-label': 'Filter keys',
                }),
            ),
            button('Add a key', () => edit({ base }), needsWrite),
            button('Edit as YAML', () => go('text', { ns, format: 'yaml' }), needsWrite),
            button('Edit as properties', () => go('text', { ns, format: 'properties' }), needsWrite),
            link('History', 'history', { ns }),
        ),
        missing && page.data && note('info', `Read only: ${missing}.`),
        drafted.length > 0 && note('info', `${count(drafted.length, 'change')} here, not saved yet. `, link('Review and save', 'draft')),
        rollouts
            .filter((each) => each.namespaces.some((name) => name === 'global' || `${ns}/`.startsWith(`${name}/`)))
            .map(({ id, progress, audience }) =>
                note('warn', link(`Rollout ${id}`, 'rollout', { id }), ` is ${progress}, so some ${audience} get other values.`),
            ),
        loaded(page, ({ entries, unreadableLayers, next }) => [
            unreadableLayers.length > 0 &&
                note('warn', `Applications also get the values of ${unreadableLayers.join(', ')}, which you may not read.`),
            table(
                ['Key', 'Value', 'Layer', 'Changed', 'Read by', 'Actions'],
                entries.map(cells),
                at.filter ? 'No key has this text. Try a shorter one.' : 'There are no keys here yet. Add the first one above.',
            ),
            pages('browse', at, 'after', next),
        ]),
        edited && h(KeyEditor, { ...edited, namespace: ns, onClose: () => edit(null) }),
    );
}
