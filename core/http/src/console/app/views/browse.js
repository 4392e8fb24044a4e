// What an application sees, and the namespaces below it. Without a namespace, the first page.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { trimmed } from '../naming.js';
import { root } from '../proposals/names.js';
import { ErrorBoundary, Form, all, authorship, button, field, go, link, loaded, pages, row, submit, table } from '../ui.js';
import { Entries } from './entries.js';
import { OpenProposals } from './proposals.js';
import { Recent } from './recent.js';
import { pathTitle } from './tree.js';

/** @param {import('../ui.js').ViewProps} props */
export function Browse({ at }) {
    const below = useApi('Tree', 'tree', { query: { in: at.ns, after: at.below } });
    const hasChildren = Boolean(below.data?.branches.length);
    const list = loaded(below, ({ branches, next }) => [
        table(
            ['Namespace', 'Keys', 'Changed'],
            branches
                .filter(({ path }) => path !== root)
                .map(({ path, keys, changed }) => [link(path, 'browse', { ns: path }), keys || '', changed && authorship(changed)]),
            'There is no namespace that you may read yet. Name one below, and add its first key.',
        ),
        pages('browse', at, 'below', next),
    ]);
    if (at.ns) {
        return all(pathTitle(at.ns), h(Entries, { at, hasChildren }), hasChildren && [h('h2', null, 'Below'), list]);
    }
    return all(
        !at.below && [
            button('Namespaces ↓', () => document.getElementById('namespaces')?.scrollIntoView(), { class: 'small jump' }),
            root && h(ErrorBoundary, null, h(OpenProposals, null)),
            h('h1', null, 'Recent changes'),
            h(ErrorBoundary, null, h(Recent, { at })),
        ],
        h(at.below ? 'h1' : 'h2', { id: 'namespaces' }, 'Namespaces'),
        list,
        h(
            Form,
            { onSubmit: ({ ns }) => go('browse', { ns: trimmed(ns) || null }) },
            row(field('Open or create a namespace', { name: 'ns', required: true, placeholder: 'prod/acme/orders' }), submit('Open')),
        ),
    );
}
