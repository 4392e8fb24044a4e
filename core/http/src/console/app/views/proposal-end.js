// What became of a proposal that is not open, and what it was about.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { Changes } from '../changes.js';
import { unitsOf } from '../draft.js';
import { withoutMark } from '../save.js';
import { all, link, muted, note, time } from '../ui.js';
import { transaction } from '../writes.js';
import { keyNames } from './preview.js';

/** @typedef {import('../proposals/state.js').Proposal} Proposal */

/** @param {Proposal} proposal */
export function ending({ state, approval, unapplied, removal, list }) {
    if (approval) {
        return note(
            approval.phase === 'aborted' ? 'warn' : 'good',
            `Approved by ${approval.author}. `,
            approvedWrite(approval, list[0].namespace),
        );
    } else if (unapplied) {
        const { event, approver, commit } = unapplied;
        const how = event === 'cancelled' ? `${commit.author} cancelled its schedule` : 'its schedule was dropped';
        const why = withoutMark(commit.reason).replace(/^dropped, scheduled at revision \d+: /, '');
        return note('warn', `Nothing was written. ${approver} approved it, but ${how}, `, time(commit.time), why && `: ${why}`);
    } else if (!removal) {
        return null;
    } else if (state === 'expired') {
        return note('warn', 'Nobody decided on it, so it expired, ', time(removal.time), '.');
    }
    return unwritten(removal) || note('warn', `Closed by ${removal.author}, `, time(removal.time), `: ${removal.reason}`);
}

/** @param {import('../proposals/approvals.js').Approval} approval @param {string} ns */
function approvedWrite({ rollout, phase, due, revision }, ns) {
    if (rollout) {
        return link(`Its rollout ${rollout} is ${phase}`, 'rollout', { id: rollout });
    }
    return due ? link(all('It is due at ', time(due)), 'pending') : link(`See revision ${revision}`, 'history', { ns, upTo: revision });
}

/** For one that was closed as approved, if no such write is found. @param {Api['Commit']} removal */
function unwritten({ author, reason }) {
    if (reason.startsWith('Approved for the node to write')) {
        // ApprovalOperation.APPROVED
        const advice = 'If this stays so, copy it into your draft and propose it again.';
        return note('bad', `${author} closed this to approve it, but nothing was written, or its schedule was cancelled. ${advice}`);
    }
    return (
        reason === 'Approved' &&
        note(
            'warn',
            `${author} closed this as approved, but no write of it is found. Its schedule was cancelled or dropped, or it is too long ago.`,
        )
    );
}

/** Its values beside today's, by a dry run, since only the node knows what to mask. @param {{proposal: Proposal}} props */
export function ProposedValues({ proposal: { state, list } }) {
    const isShown = state !== 'approved' && state !== 'invalid';
    const tried = useApi('Tried', isShown ? 'transactions' : '', { query: { dryRun: true }, body: transaction(list) });
    return all(
        muted('It concerns ', keyNames(unitsOf(list))),
        tried.data?.differences.map(({ namespace, ...difference }) =>
            h(
                'section',
                { key: namespace },
                h('h2', null, link(namespace, 'browse', { ns: namespace })),
                h(Changes, { difference, titles: ['Now', 'Proposed'], reveal: (key) => tried.reveal(key, namespace) }),
            ),
        ),
    );
}
