// Reads a proposal and finds its state. Authors and outcomes come from commits, never from the proposal's text.
import { send } from '../api.js';
import { Problem } from '../problem.js';
import { isEmpty } from '../changes.js';
import { namespacesOf, replacedBy } from '../draft.js';
import { withoutMark } from '../save.js';
import { BLANK_TIMING } from '../timing.js';
import { transaction } from '../writes.js';
import { findApproval, titleOf, unappliedSchedules } from './approvals.js';
import { fromText } from './format.js';
import { covers, homeOf, keyOf, nameAt } from './names.js';

/** @typedef {import('./names.js').Name} Name */
/** @typedef {import('../draft.js').Change} Change */
/** @typedef {Name & {text: string, revision: number, version?: number, author: string, time?: string, reason: string, isRewritten: boolean}} Stored */
/** @typedef {import('./approvals.js').Approval} Approval */

/**
 * @typedef {object} Findings
 * @property {'open' | 'stale' | 'invalid' | 'approved' | 'cancelled' | 'dropped' | 'expired' | 'closed'} state
 * @property {string} [obstacle] why it is stale or invalid
 * @property {Approval} [approval]
 * @property {import('./approvals.js').Unapplied} [unapplied] how its approved schedule ended
 * @property {Api['History']['commits'][number]} [removal]
 */

/** @typedef {Stored & ReturnType<typeof fromText> & Findings} Proposal without a version once it is removed */

/** The voters remove it in its proposer's name; SystemCause.java has these words. @param {{reason: string}} removal */
export const isExpiry = ({ reason }) => reason.startsWith('expired, put at revision ');

/** @param {Name} name @param {string} [position] that all reads must include @returns {Promise<Proposal>} */
export async function examine(name, position) {
    const atLeast = position ?? (await send('Head', 'head')).position;
    const stored = await read(name, atLeast);
    const isRemoved = stored.version === undefined;
    /** @type {Findings} */
    const closed = { state: stored.removal && isExpiry(stored.removal) ? 'expired' : 'closed' };
    let proposal = { ...stored, list: /** @type {Change[]} */ ([]), timing: BLANK_TIMING, force: /** @type {string[]} */ ([]) };
    try {
        proposal = { ...stored, ...fromText(stored.text, name.prefix) };
        const findings = isRemoved ? closed : await assess(proposal, atLeast).catch(invalid);
        const approval = await findApproval(proposal, atLeast); // last, since its own write makes a proposal stale
        if (approval) {
            return { ...proposal, state: 'approved', approval };
        }
        const unapplied = isRemoved ? await findUnapplied(proposal, atLeast) : undefined;
        return unapplied ? { ...proposal, state: unapplied.event, unapplied } : { ...proposal, ...findings };
    } catch (error) {
        const findings = invalid(error);
        return { ...proposal, ...(isRemoved ? closed : findings) };
    }
}

/** @param {Stored & {list: Change[]}} proposal @param {string} atLeast */
async function findUnapplied(proposal, atLeast) {
    const targets = namespacesOf(proposal.list);
    return (await unappliedSchedules(proposal.revision, atLeast)).find(
        ({ title, namespaces }) => title === titleOf(proposal) && namespaces.some((namespace) => targets.includes(namespace)),
    );
}

/** Throws a transient error again. @param {unknown} error @returns {Findings} */
function invalid(error) {
    if (Problem.is(error, 'lost', 'unavailable', 'no-quorum', 'outcome-unknown', 'internal', 'other-epoch')) {
        throw error;
    }
    return { state: 'invalid', obstacle: /** @type {Error} */ (error).message };
}

/** Also if it is closed by now. @param {Name} name */
export async function wasStored(name) {
    const { position: atLeast } = await send('Head', 'head', { query: { sync: true, history: true } });
    const query = { namespaceName: homeOf(name.prefix), key: keyOf(name), last: 1, atLeast };
    return (await send('History', 'history/-', { query })).commits.length > 0;
}

/** @param {string[]} namespaces */
export async function requireUnsealed(namespaces) {
    const { prefixes } = await send('Sealing', 'sealing');
    const sealed = namespaces.find((namespace) => prefixes.some(({ prefix }) => covers(prefix, namespace)));
    if (sealed) {
        throw new Error(`${sealed} is sealed, and a proposal is stored as plaintext. Somebody with WRITE has to enter these values.`);
    }
}

/** @param {Name} name @param {string} atLeast @returns {Promise<Stored & Pick<Findings, 'removal'>>} */
async function read({ prefix, id }, atLeast) {
    const key = keyOf({ prefix, id });
    if (!nameAt({ namespace: homeOf(prefix), key })) {
        throw new Error('A proposal’s id has 16 hex digits. Check that the link is complete.');
    }
    const query = { namespaceName: homeOf(prefix), reveal: key, atLeast };
    const present = await send('Key', 'keys/-/-', { query: { ...query, keyName: key } }).catch((error) =>
        Problem.is(error, 'not-found') ? undefined : Promise.reject(error),
    );
    const { commits } = await send('History', 'history/-', { query: { ...query, key, last: 5 } });
    /** @param {(typeof commits)[number]} [commit] */
    const textOf = (commit) => commit?.changes.find((change) => change.key === key)?.after;
    const made = commits.find((commit) => (present ? commit.revision === present.revision : textOf(commit) !== undefined));
    if (!present && commits.length === 0) {
        throw new Error('There is no such proposal, or the history no longer has it. Check that the link is complete.');
    }
    return {
        prefix,
        id,
        text: present?.value ?? textOf(made) ?? '',
        revision: (present ?? made)?.revision ?? 0,
        version: present?.version,
        author: made?.author ?? 'unknown',
        time: made?.time,
        reason: withoutMark(made?.reason ?? ''),
        isRewritten: commits.some((commit) => made && commit.revision < made.revision),
        removal: present ? undefined : commits[0],
    };
}

/** @param {Stored & {list: Change[]}} proposal @param {string} atLeast @returns {Promise<Findings & {list: Change[]}>} */
async function assess(proposal, atLeast) {
    if (proposal.isRewritten) {
        throw new Error('It was overwritten, or brought back after it was closed. Ask for a new proposal.');
    }
    const namespaces = namespacesOf(proposal.list);
    await requireUnsealed(namespaces);
    const list = await Promise.all(proposal.list.map(withMoves));
    const obstacle = await whyStale(proposal, atLeast);
    return { list, state: obstacle ? 'stale' : 'open', obstacle };
}

/** Asks the node whether an order moves keys that exist. @param {Change} change */
export async function withMoves(change) {
    const tried = change.order && (await send('Tried', 'transactions', { query: { dryRun: true }, body: transaction([change]) }));
    return tried ? { ...change, moves: !tried.differences.every(isEmpty) } : change;
}

/** Returns undefined if it is not. @param {{revision: number, list: Change[]}} proposal @param {string} [atLeast] */
export async function whyStale(proposal, atLeast) {
    return (await Promise.all(namespacesOf(proposal.list).map((namespace) => whyStaleIn(proposal, namespace, atLeast)))).find(Boolean);
}

/** @param {{revision: number, list: Change[]}} proposal @param {string} namespaceName @param {string} [atLeast] */
async function whyStaleIn({ list, revision }, namespaceName, atLeast) {
    const since = await send('Difference', 'differences/-', { query: { namespaceName, from: revision, atLeast } }).catch((error) =>
        Problem.is(error, 'history-gone') ? undefined : Promise.reject(error),
    );
    const own = list.filter(({ namespace }) => namespace === namespaceName);
    if (!since) {
        return `The history of ${namespaceName} does not reach back to this proposal.`;
    } else if (own.some((change) => change.order) && !isEmpty(since)) {
        return `${namespaceName} has changed since this was proposed.`;
    }
    const changed = [...since.changes, ...(since.expiries ?? [])].find(replacedBy(own));
    return changed && `${changed.key} of ${namespaceName} has changed since this was proposed.`;
}
