// Which applications have a revision, and what they make of it.
import { h } from '../preact.js';
import { ownRevisions, send } from '../api.js';
import { useApi, useReading } from '../reading.js';
import { isEmpty } from '../changes.js';
import { all, link, loaded, note, row } from '../ui.js';
import { verdicts } from './uptake.js';

/** @param {import('../ui.js').ViewProps} props */
export function Arrival({ at: { revision, ns, also } }) {
    const namespaces = [ns, ...(also?.split('\n') ?? [])].filter(Boolean);
    const found = useReading(revision, () => whyNotSaved(revision, namespaces));
    const isSaved = found.data?.length === 0;
    const arrival = useApi('Uptake', isSaved ? 'arrival' : '', { query: { revision, namespace: namespaces }, everyMillis: 5000 });
    return all(
        h('h1', null, isSaved ? `Saved as revision ${revision}` : `Revision ${revision}`),
        isSaved ? loaded(arrival, verdicts) : loaded(found, ([why]) => note('warn', why)),
        namespaces.map((name) =>
            row(
                link(`Back to ${name}`, 'browse', { ns: name }),
                isSaved
                    ? link('Roll back this and later changes', 'rollback', { ns: name, to: Number(revision) - 1 })
                    : link('See its history', 'history', { ns: name }),
            ),
        ),
    );
}

/** Returns one reason, or an empty list if that revision changed one of those namespaces. @param {string} text @param {string[]} namespaces */
async function whyNotSaved(text, namespaces) {
    const revision = Number(text);
    if (ownRevisions.value.includes(revision)) {
        return []; // also on a node that has no history yet
    }
    const { revision: newest } = await send('Head', 'head');
    if (!/^[1-9]\d*$/.test(text) || revision > newest) {
        return [`There is no such revision. The newest that this node knows is ${newest}.`];
    } else if (namespaces.length === 0) {
        return ['This address lacks its parameter ns.'];
    }
    for (const namespaceName of namespaces) {
        const [commit] = (await send('History', 'history/-', { query: { namespaceName, upTo: revision, last: 1 } })).commits;
        if (commit?.revision === revision && commit.droppedKeys?.length) {
            return [`This revision dropped a scheduled change of ${namespaceName}. Its values were not written, so nobody has them.`];
        } else if (commit?.revision === revision && !isEmpty(commit)) {
            return [];
        }
    }
    return [`The history has no change of a value in ${namespaces.join(' or ')} with this revision.`];
}
