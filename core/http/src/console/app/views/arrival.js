// Which applications have a revision, and what they make of it.
import { h } from '../preact.js';
import { useApi } from '../api.js';
import { all, link, loaded, row } from '../ui.js';
import { verdicts } from './uptake.js';

/** @param {import('../ui.js').ViewProps} props */
export function Arrival({ at: { revision, ns, also } }) {
    const namespaces = [ns, ...(also?.split('\n') ?? [])].filter(Boolean);
    const arrival = useApi('Uptake', 'arrival', { query: { revision, namespace: namespaces }, everyMillis: 5000 });
    return all(
        h('h1', null, `Saved as revision ${revision}`),
        loaded(arrival, verdicts),
        namespaces.map((name) =>
            row(
                link(`Back to ${name}`, 'browse', { ns: name }),
                link('Roll back this and later changes', 'rollback', { ns: name, to: Number(revision) - 1 }),
            ),
        ),
    );
}
