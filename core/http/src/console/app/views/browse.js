// What an application sees, and the namespaces below it.
import { h } from '../preact.js';
import { useApi } from '../api.js';
import { Form, all, authorship, field, go, link, loaded, pages, row, submit, table } from '../ui.js';
import { Entries } from './entries.js';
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
