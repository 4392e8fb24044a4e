// The ways back: a namespace or key to an earlier moment, or one commit in all its namespaces.
import { h, useRef, useState } from '../preact.js';
import { send } from '../api.js';
import { Problem } from '../problem.js';
import { useApi, useReading } from '../reading.js';
import { differences, isEmpty } from '../changes.js';
import { toTyped } from '../moments.js';
import { proposeRollback } from '../proposals/actions.js';
import { newId, root } from '../proposals/names.js';
import { useDraftRights } from '../proposals/rights.js';
import { save } from '../save.js';
import { Form, address, all, count, go, loaded, muted, note, reasonField, submit } from '../ui.js';
import { verdict } from '../values.js';
import { useWork } from '../work.js';
import { WithoutBelow } from './history.js';
import { IfKnown } from './unknown.js';

/** Where an undo looks for the authors of later changes. Its preview shows all values. */
const LATER_PAGE = { last: 100, pageBytes: 200_000 };
const LATER_NAMESPACES_MAX = 10;

/** @param {import('../ui.js').ViewProps} props */
export function Rollback({ at: { ns, key, to } }) {
    const place = address('rollback', { ns, key, to });
    const preview = h(Preview, { ns, place, action: 'Roll back', path: 'rollbacks/-', body: { to, keys: key ? [key] : undefined } });
    return all(
        h('h1', null, `Roll ${key ?? ns} back to ${toTyped(to).replace(/^\d+$/, 'revision $&')}`),
        !key && h(WithoutBelow, { ns }),
        h(PartlyUndone, { at: { ns, key, to } }, preview),
    );
}

/** Warns of the commits of which that rollback undoes only a part. @param {{at: {ns: string, key?: string, to?: string | number}, children?: Children}} props */
export function PartlyUndone({ at: { ns, key, to }, children }) {
    const from = address('rollback', { ns, key, to });
    const shared = useApi('SharedCommits', 'shared-commits/-', { query: { namespaceName: ns, key, since: to } });
    /** @param {Api['SharedCommits']['commits'][number]} commit */
    function warning({ revision, namespaces, unreadable }) {
        const others = unreadable > 0 ? [...namespaces, `${count(unreadable, 'namespace')} that you may not read`] : namespaces;
        return note(
            'warn',
            `This undoes only a part of revision ${revision}, which also changed ${others.join(', ')}. `,
            unreadable > 0 ? 'An administrator can undo it whole.' : h(UndoWhole, { ns, revision, from }),
        );
    }
    return loaded(shared, ({ commits, more }) => [
        commits.map(warning),
        more && note('warn', 'It also undoes older commits, which may have changed other namespaces too.'),
        children,
    ]);
}

/** @param {import('../ui.js').ViewProps} props */
export function Undo({ at: { ns, revision } }) {
    return all(
        h('h1', null, `Undo revision ${revision}`),
        muted('Its keys and lists get their values and places from before it, even if they were changed since. Schemas stay as they are.'),
        h(Preview, { ns, place: address('undo', { ns, revision }), action: 'Undo', path: 'reverts/-', query: { revision } }),
    );
}

/** @param {string} place the address of its view @param {string} ns */
const useReason = (place, ns) => useWork(place, `the reason for a rollback of ${ns}`, '');

/** A link that takes the reason along. @param {{ns: string, revision: number, from: string}} props */
function UndoWhole({ ns, revision, from }) {
    const href = address('undo', { ns, revision });
    const [reason, setReason] = useReason(from, ns);
    const [other, setOther] = useReason(href, ns);
    function onClick() {
        if (reason && !other) {
            setOther(reason);
            setReason();
        }
    }
    return h('a', { href, onClick }, `Undo revision ${revision} whole`);
}

/**
 * Returns the remark for a row whose key was changed after the commit that is undone.
 * @param {string[]} namespaces @param {unknown} undone its revision, or nothing in a rollback
 */
export function useLaterChanges(namespaces, undone) {
    /** @param {string} namespaceName */
    async function laterChanges(namespaceName) {
        const { commits } = await send('History', 'history/-', { query: { namespaceName, ...LATER_PAGE } });
        return commits
            .filter(({ revision }) => revision > Number(undone))
            .flatMap(({ revision, author, changes }) => changes.map(({ key }) => ({ namespaceName, key, revision, author })));
    }
    const read = async () => (await Promise.all(namespaces.slice(0, LATER_NAMESPACES_MAX).map(laterChanges))).flat().reverse();
    const { data = [] } = useReading(JSON.stringify([namespaces, undone]), undone ? read : undefined);
    const newest = new Map(data.map((change) => [`${change.namespaceName}\n${change.key}`, change]));
    return (/** @type {string} */ namespace, /** @type {string} */ key) => {
        const later = newest.get(`${namespace}\n${key}`);
        return later && note('warn', `Overwrites revision ${later.revision} of ${later.author}`);
    };
}

/** @param {{ns: string, place: string, action: string, path: string, query?: Query, body?: Api['Rollback']}} props */
function Preview({ ns, place, action, path, query, body }) {
    const request = { method: 'POST', query: { ...query, namespaceName: ns }, body };
    const tried = useApi('Tried', path, { ...request, query: { ...request.query, dryRun: true } });
    const [reason, setReason] = useReason(place, ns);
    const [progress, report] = useState('');
    // The preview follows changes, but one that comes while the user types must not be undone unseen.
    const seen = useRef(tried.data);
    // A conflict can arrive before the preview that shows its cause.
    const conflictRevision = useRef(0);
    if (!seen.current || seen.current.revision < conflictRevision.current) {
        seen.current = tried.data;
    }
    const changed = tried.data?.differences.filter((each) => !isEmpty(each)).map(({ namespace }) => namespace) ?? [];
    const remark = useLaterChanges(changed, query?.revision);
    const { mustPropose, missing } = useDraftRights(tried.data?.differences.map(({ namespace }) => namespace) ?? [ns]);
    const [proposalId] = useState(newId);
    const isPossible = tried.data && (mustPropose ? !tried.data.refusal : tried.data.accepted);
    const isNeedless = isPossible && changed.length === 0;
    const needless = h(IfKnown, { ns }, note('info', 'There is nothing to do: the values are like this already.'));
    /** @param {Problem} error @returns {never} */
    function explain(error) {
        seen.current = undefined;
        conflictRevision.current = error.changedAt ?? 0;
        throw Problem.is(error, 'conflict', 'precondition-failed')
            ? new Error('Somebody has changed values or rollouts meanwhile. Check the preview, and try again.')
            : error;
    }
    async function onPropose() {
        const shown = seen.current;
        if (shown) {
            // The address may name a label or a time. A difference leads to `namespace@revision`.
            const to = Number(shown.differences[0].to.split('@').at(-1));
            const rollback = body ? { to, key: body.keys?.[0] } : { undo: Number(query?.revision) };
            const name = await proposeRollback(proposalId, { ...rollback, reason }, shown, report).catch(explain);
            setReason();
            go('proposal', name);
        }
    }
    async function onSave() {
        const [namespace = ns, ...others] = changed;
        const write = { ...request, path, query: { ...request.query, withRollouts: true }, ifMatch: seen.current?.position };
        const { revision } = await save({ ...write, namespace, reason }, report).catch(explain);
        setReason();
        go('arrival', { ns: namespace, revision, also: others.join('\n') || null });
    }
    return all(
        progress
            ? note('warn', progress)
            : loaded(tried, (data) =>
                  isNeedless
                      ? needless
                      : [
                            differences(data.differences, tried.reveal, undefined, remark),
                            root && missing
                                ? note('bad', `You cannot do this: ${missing}.`)
                                : verdict(mustPropose ? { ...data, denial: undefined } : data),
                            Boolean(data.warnings?.length) &&
                                muted('A way back is not refused for a warning. The advice is for afterwards.'),
                        ],
              ),
        h(
            Form,
            { onSubmit: mustPropose ? onPropose : onSave },
            reasonField(reason, setReason, mustPropose),
            submit(mustPropose ? 'Propose' : action, !isPossible || isNeedless),
            mustPropose && muted('Nothing changes until somebody else approves it.'),
        ),
    );
}
