// What became of a proposal that is not open, and what it was about.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { Changes, differences } from '../changes.js';
import { unitsOf } from '../draft.js';
import { replacedList } from '../lists.js';
import { all, link, loaded, muted, note, some, table, time } from '../ui.js';
import { keyName, value } from '../values.js';
import { rewordedReason } from '../words.js';
import { transaction } from '../writes.js';
import { keyNames } from './preview.js';
import { useLaterChanges } from './rollback.js';

const ROWS_MAX = 50;

/** @typedef {import('../proposals/state.js').Proposal} Proposal */

/** @param {Proposal} proposal */
export function ending({ state, approval, scheduleEnd, removal, content, prefix }) {
    if (approval && scheduleEnd) {
        const how = state === 'cancelled' ? `${scheduleEnd.author} cancelled its schedule` : 'its schedule was dropped';
        const why = rewordedReason(scheduleEnd.reason).replace(/^dropped, scheduled at revision \d+: /, '');
        return note('warn', `Nothing was written. ${approval.author} approved it, but ${how}, `, time(scheduleEnd.time), why && `: ${why}`);
    } else if (approval) {
        const write = approvedWrite(approval, content?.namespaces[0] ?? prefix);
        return note(approval.phase === 'aborted' ? 'warn' : 'good', `Approved by ${approval.author}. `, write);
    } else if (!removal) {
        return null;
    } else if (state === 'expired') {
        return note('warn', 'Nobody decided on it, so it expired, ', time(removal.time), '.');
    }
    return note(
        'warn',
        `Closed by ${removal.author}, `,
        time(removal.time),
        removal.reason && `: ${removal.reason}`,
        state === 'closed' && h('p', null, 'The history has no write of it.'),
    );
}

/** @param {NonNullable<Proposal['approval']>} approval @param {string} ns */
function approvedWrite({ rollout, phase, due, revision }, ns) {
    if (rollout) {
        return link(`Its rollout ${rollout} is ${phase}`, 'rollout', { id: rollout });
    }
    return due ? link(all('It is due at ', time(due)), 'pending') : link(`See revision ${revision}`, 'history', { ns, upTo: revision });
}

/** Says what a proposed rollback or undo goes back to. @param {Api['Proposal']} proposal */
export function rollbackSubject({ content }) {
    if (!content?.rollback) {
        return null;
    }
    const { undo, revision, key } = content.rollback;
    const [ns] = content.namespaces;
    const target = link(`revision ${revision}`, 'history', { ns, upTo: revision });
    return h('div', null, undo ? 'It undoes ' : ['It rolls ', key && [keyName(key), ' of '], `${ns} back to `], target, '.');
}

/** Returns the remark for the rows in which a proposed undo overwrites a later change. @param {Proposal} proposal */
export const useOverwritten = ({ content }) =>
    useLaterChanges(content?.namespaces ?? [], content?.rollback?.undo && content.rollback.revision);

/** Its values beside today's, by a dry run, since only the node knows what to mask. @param {{proposal: Proposal}} props */
export function ProposedValues({ proposal }) {
    const { state, list, content, approval } = proposal;
    const remark = useOverwritten(proposal);
    const { path, ...request } = dryRunOf(proposal);
    const tried = useApi('Tried', state === 'approved' || state === 'invalid' ? '' : path, request);
    return all(
        list.length > 0 && (state === 'approved' ? h(ApprovedValues, { proposal }) : muted('It concerns ', keyNames(unitsOf(list)))),
        approval && content?.rollback && content.namespaces.map((ns) => h(Written, { key: ns, ns, revision: approval.revision })),
        tried.data?.differences.map(({ namespace, ...difference }) =>
            h(
                'section',
                { key: namespace },
                h('h2', null, link(namespace, 'browse', { ns: namespace })),
                h(Changes, {
                    difference,
                    titles: ['Now', 'Proposed'],
                    reveal: (key) => tried.reveal(key, namespace),
                    name: ({ key }) => all(keyName(key), remark(namespace, key)),
                }),
            ),
        ),
    );
}

/** @param {Proposal} proposal @returns {{path: string} & import('../api.js').Options} */
function dryRunOf({ content, list }) {
    if (!content?.rollback) {
        return { path: content ? 'transactions' : '', query: { dryRun: true }, body: transaction(list) };
    }
    const { undo, revision, key } = content.rollback;
    const query = { namespaceName: content.namespaces[0], dryRun: true };
    return undo
        ? { path: 'reverts/-', method: 'POST', query: { ...query, revision } }
        : { path: 'rollbacks/-', query, body: { to: String(revision), keys: key ? [key] : undefined } };
}

/** What that commit changed there. @param {{ns: string, revision: number}} props */
function Written({ ns, revision }) {
    const query = { namespaceName: ns, from: revision - 1, to: revision };
    const found = useApi('Difference', 'differences/-', { query, dependsOn: revision });
    return loaded(found, (difference) => differences([difference], found.reveal));
}

/** A dry run would show nothing, since they are today's values. @param {{proposal: Proposal}} props */
function ApprovedValues({ proposal: { prefix, id } }) {
    const masked = useApi('Proposal', 'proposals/-', { query: { namespaceName: prefix, id }, dependsOn: id });
    const { namespaces = [], changes = [], orders = {} } = masked.data?.content ?? {};
    /** @param {(typeof changes)[number]} change */
    function cells({ namespace, key, text }) {
        const list = replacedList({ key, value: text ?? null });
        const shown =
            text === undefined ? muted(list ? 'the list is replaced' : 'removed') : value(key, text, () => masked.reveal(key, namespace));
        return [keyName(list ?? key), shown];
    }
    return all(
        namespaces.map((ns) =>
            h(
                'section',
                { key: ns },
                h('h2', null, link(ns, 'browse', { ns })),
                some(
                    changes.filter(({ namespace }) => namespace === ns),
                    ROWS_MAX,
                    'key',
                    (part) => part.length > 0 && table(['Key', 'Approved'], part.map(cells)),
                ),
                Object.hasOwn(orders, ns) && muted('It also sets the order of the keys.'),
            ),
        ),
    );
}
