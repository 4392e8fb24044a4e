// The ways back: a namespace or key to an earlier moment, or one commit in all its namespaces.
import { h, useRef, useState } from '../preact.js';
import { Problem, useApi } from '../api.js';
import { differences, isEmpty } from '../changes.js';
import { save } from '../save.js';
import { Form, all, count, go, link, loaded, muted, note, reasonField, submit } from '../ui.js';
import { verdict } from '../values.js';
import { useWork } from '../work.js';
import { WithoutBelow } from './history.js';

/** @param {import('../ui.js').ViewProps} props */
export function Rollback({ at: { ns, key, to } }) {
    const shared = useApi('SharedCommits', 'shared-commits/-', { query: { namespaceName: ns, key, since: to } });
    /** @param {Api['SharedCommits']['commits'][number]} commit */
    function warning({ revision, namespaces, unreadable }) {
        const others = unreadable > 0 ? [...namespaces, `${count(unreadable, 'namespace')} that you may not read`] : namespaces;
        return note(
            'warn',
            `This undoes only a part of revision ${revision}, which also changed ${others.join(', ')}. `,
            unreadable > 0 ? 'An administrator can undo it whole.' : link(`Undo revision ${revision} whole`, 'undo', { ns, revision }),
        );
    }
    return all(
        h('h1', null, `Roll ${key ?? ns} back to ${to.replace(/^\d+$/, 'revision $&')}`),
        !key && h(WithoutBelow, { ns }),
        loaded(shared, ({ commits, more }) => [
            commits.map(warning),
            more && note('warn', 'It also undoes older commits, which may have changed other namespaces too.'),
            h(Preview, { ns, action: 'Roll back', path: 'rollbacks/-', body: { to, keys: key ? [key] : undefined } }),
        ]),
    );
}

/** @param {import('../ui.js').ViewProps} props */
export function Undo({ at: { ns, revision } }) {
    return all(
        h('h1', null, `Undo revision ${revision}`),
        muted('Its keys and lists get their values and places from before it, even if they were changed since. Schemas stay as they are.'),
        h(Preview, { ns, action: 'Undo', path: 'reverts/-', query: { revision } }),
    );
}

/** @param {{ns: string, action: string, path: string, query?: Query, body?: Api['Rollback']}} props */
function Preview({ ns, action, path, query, body }) {
    const request = { method: 'POST', query: { ...query, namespaceName: ns }, body };
    const tried = useApi('Tried', path, { ...request, query: { ...request.query, dryRun: true } });
    const [reason, setReason] = useWork(useRef(location.hash).current, `the reason for a rollback of ${ns}`, '');
    const [progress, report] = useState('');
    // The preview follows changes, but one that comes while the user types must not be undone unseen.
    const seen = useRef(tried.data);
    // A conflict can arrive before the preview that shows its cause.
    const conflictRevision = useRef(0);
    if (!seen.current || seen.current.revision < conflictRevision.current) {
        seen.current = tried.data;
    }
    async function onSubmit() {
        const changed = tried.data?.differences.filter((each) => !isEmpty(each)).map(({ namespace }) => namespace) ?? [];
        const [namespace = ns, ...others] = changed;
        const write = { ...request, path, query: { ...request.query, withRollouts: true }, ifMatch: seen.current?.position };
        const { revision } = await save({ ...write, namespace, reason }, report).catch((error) => {
            seen.current = undefined;
            conflictRevision.current = error.changedAt ?? 0;
            throw Problem.is(error, 'conflict', 'precondition-failed')
                ? new Error('Somebody has changed values or rollouts meanwhile. Check the preview, and try again.')
                : error;
        });
        setReason();
        go('arrival', { ns: namespace, revision, also: others.join('\n') || null });
    }
    return all(
        progress ? note('warn', progress) : loaded(tried, (data) => [differences(data.differences, tried.reveal), verdict(data)]),
        h(Form, { onSubmit }, reasonField(reason, setReason), submit(action, !tried.data?.accepted)),
    );
}
