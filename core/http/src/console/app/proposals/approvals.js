// Finds the write with which a proposal was approved, by its reason, also if that was a schedule that never took effect.
import { send } from '../api.js';
import { Problem } from '../problem.js';
import { namespacesOf } from '../draft.js';

const HISTORY_PAGE = { last: 50, pageBytes: 200_000 };

const HISTORY_PAGES_MAX = 40;

/** Only the first in a reason counts, since the proposer's words follow it. */
const TITLE = /(?<=\[console \w+] )Proposal [0-9a-f]{16} \(revision \d+\)/;

/** @typedef {import('../draft.js').Change} Change */
/** @typedef {import('./state.js').Stored} Stored */
/** @typedef {{author: string, revision: number, rollout?: string, phase?: string, due?: string}} Approval */

/** The reason of its approval begins with this. @param {Pick<Stored, 'id' | 'revision'>} proposal */
export const titleOf = ({ id, revision }) => `Proposal ${id} (revision ${revision})`;

/** Of the proposal that a write with this reason approves. @param {string} reason */
export const titleIn = (reason) => TITLE.exec(reason)?.[0];

/**
 * Looks only in the proposal's target, where a proposer cannot write. The history comes last, since a schedule may move there meanwhile.
 * @param {Stored & {list: Change[]}} proposal @param {string} atLeast @returns {Promise<Approval | undefined>}
 */
export async function findApproval(proposal, atLeast) {
    const targets = namespacesOf(proposal.list);
    /** @param {{reason: string, namespaces?: string[]}} write */
    const isApproval = ({ reason, namespaces = targets }) =>
        titleIn(reason) === titleOf(proposal) && namespaces.some((namespace) => targets.includes(namespace));
    const rollout = (await send('Rollouts', 'rollouts', { query: { atLeast } })).rollouts.find(isApproval);
    if (rollout) {
        return { ...rollout, rollout: rollout.id };
    }
    const { pending } = await send('PendingList', 'pending', { query: { atLeast } });
    /** @type {Approval | undefined} */
    let found = pending.find((each) => !('key' in each) && isApproval(each));
    for (const namespace of targets) {
        found ??= (await commitsAfter(proposal.revision, namespace, atLeast)).find(isApproval);
    }
    return found;
}

/** @typedef {{event: 'cancelled' | 'dropped', approver: string, title: string, namespaces: string[], commit: Api['Commit']}} Unapplied */

/**
 * Returns the approved schedules that were cancelled or dropped after that revision, newest first. A node of 0.10.0 knows none.
 * @param {number} since @param {string} [atLeast] @returns {Promise<Unapplied[]>}
 */
export async function unappliedSchedules(since, atLeast) {
    /** @type {Unapplied[]} */
    const found = [];
    /** @type {number | undefined} */
    let upTo;
    for (let pages = 0; pages < HISTORY_PAGES_MAX && (pages === 0 || upTo); pages++) {
        const page = await send('ScheduleHistory', 'schedule-history', { query: { ...HISTORY_PAGE, since, upTo, atLeast } }).catch(
            (error) => (Problem.is(error, 'not-found') ? undefined : Promise.reject(error)),
        );
        for (const { schedules, ...commit } of page?.commits ?? []) {
            for (const { event, author, reason, changes } of schedules) {
                const title = titleIn(reason);
                if (title && (event === 'cancelled' || event === 'dropped')) {
                    found.push({ event, approver: author, title, namespaces: changes.map(({ namespace }) => namespace), commit });
                }
            }
        }
        upTo = page?.next;
    }
    return found;
}

/** Oldest first. @param {number} revision @param {string} namespaceName @param {string} atLeast */
async function commitsAfter(revision, namespaceName, atLeast) {
    const commits = [];
    /** @type {number | undefined} */
    let upTo;
    for (let pages = 0; pages < HISTORY_PAGES_MAX; pages++) {
        const page = await send('History', 'history/-', { query: { ...HISTORY_PAGE, namespaceName, upTo, atLeast } });
        commits.push(...page.commits.filter((commit) => commit.revision > revision));
        upTo = page.next;
        if (!upTo || upTo <= revision) {
            return commits.reverse();
        }
    }
    throw new Error(`${namespaceName} has changed too often since this was proposed. Propose it again.`);
}
