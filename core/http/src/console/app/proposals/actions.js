// Proposes, approves and closes, each with the user's own token.
//
// Starting a schedule or a rollout changes no value, so conditions on the values would let two approvers through. Each decision
// therefore first changes the proposal's claim, then looks for an earlier approval, and writes only if the claim's namespace is still
// unchanged. An earlier attempt is either found or fails its condition, and one that was abandoned blocks nobody.
import { refresh, send, warnings } from '../api.js';
import { Problem } from '../problem.js';
import { namespacesOf } from '../draft.js';
import { save } from '../save.js';
import { asPreviewed, conditionsOf, requireFuture, saveChanges, withBase } from '../writes.js';
import { titleOf } from './approvals.js';
import { fromText, toText } from './format.js';
import { claimOf, commonPrefix, homeOf, keyOf, newId } from './names.js';
import { examine, requireUnsealed } from './state.js';

const LIFETIME = '7d';

/** Only clears away the claim of an abandoned attempt. */
const CLAIM_LIFETIME = '1h';

/** @typedef {import('./state.js').Proposal} Proposal */
/** @typedef {import('../timing.js').Timing} Timing */
/** @typedef {(text: string) => void} Report */

/**
 * Returns the proposal's name.
 * @param {string} id @param {import('../draft.js').Change[]} list
 * @param {Timing & {force?: string[]}} terms with the codes that its approval is to overrule
 * @param {Report} report
 */
export async function propose(id, list, { force = [], ...timing }, report) {
    const name = { prefix: commonPrefix(namespacesOf(list)), id };
    const namespace = homeOf(name.prefix);
    requireFuture(timing);
    const value = toText(list, timing, force);
    fromText(value, name.prefix); // throws what the review would say
    refresh((await send('Head', 'head', { query: { sync: true } })).position); // this node may not know of a new seal
    await requireUnsealed([...namespacesOf(list), namespace]);
    const body = { conditions: conditionsOf(list), changes: [{ namespace, key: keyOf(name), value, expiresAfter: LIFETIME }] };
    await save({ path: 'transactions', body, namespace, reason: timing.reason }, report);
    return name;
}

/** Writes what that dry run showed, or nothing. @param {Proposal} proposal @param {import('../writes.js').Shown} shown @param {Timing} timing @param {Report} report */
export async function approve(proposal, shown, timing, report) {
    requireFuture(timing);
    const unchanged = asPreviewed(proposal.list, shown.position);
    const { position, state, obstacle } = await stopEarlierAttempts(proposal, { value: newId(), expiresAfter: CLAIM_LIFETIME }, unchanged);
    if (state !== 'open') {
        throw new Error(obstacle ?? 'Somebody has decided on this proposal meanwhile.');
    }
    const reason = `${titleOf(proposal)} of ${proposal.author}. ${timing.reason}`;
    const saved = await saveChanges(
        {
            list: withBase(proposal.list, position),
            timing: { ...timing, reason },
            tried: { ...shown, position },
            guard: homeOf(proposal.prefix),
            orderReason: `Places for the new keys that were proposed in revision ${proposal.revision}`,
        },
        report,
    ).catch(explainConflict);
    // A commit of its own, or an undo would revive the proposal.
    await remove(proposal, 'Approved', []).catch(() =>
        warnings.set([...warnings.value, 'it is saved, but if its proposal is still listed, open that and take it off the list.']),
    );
    return saved;
}

/** Only removes keys, which a full quota allows. @param {Proposal} proposal @param {string} reason unless it turns out to be approved */
export async function close(proposal, reason) {
    const { position, state } = await stopEarlierAttempts(proposal, { remove: true }, []);
    await remove(proposal, state === 'approved' ? 'Approved' : reason, [{ namespace: homeOf(proposal.prefix), unchangedSince: position }]);
}

/** @typedef {NonNullable<Api['Transaction']['conditions']>} Conditions */
/** @typedef {{value: string, expiresAfter: string} | {remove: true}} Edit */

/** Changes the claim, and returns the state that those attempts left. @param {Proposal} proposal @param {Edit} edit @param {Conditions} conditions */
async function stopEarlierAttempts(proposal, edit, conditions) {
    const position = await commit(proposal, [{ key: claimOf(proposal), ...edit }], 'Deciding on a proposal', conditions);
    await send('Head', 'head', { query: { history: true, atLeast: position } });
    const found = await examine(proposal, position);
    if (found.text !== proposal.text) {
        throw new Error('The proposal was changed meanwhile. Review it again.'); // versions repeat after a restore
    }
    return { ...found, position };
}

/** @param {Proposal} proposal @param {string} reason @param {Conditions} conditions */
function remove(proposal, reason, conditions) {
    const removals = [keyOf(proposal), claimOf(proposal)].map((key) => ({ key, remove: /** @type {const} */ (true) }));
    return commit(proposal, removals, reason, conditions);
}

/** @param {Proposal} proposal @param {(Edit & {key: string})[]} edits @param {string} because @param {Conditions} conditions */
async function commit(proposal, edits, because, conditions) {
    const namespace = homeOf(proposal.prefix);
    const body = {
        conditions: [{ namespace, key: keyOf(proposal), version: proposal.version }, ...conditions],
        changes: edits.map((edit) => ({ namespace, ...edit })),
    };
    const { position } = await send('Written', 'transactions', { query: { because }, body }).catch(explainConflict);
    refresh(position);
    return position;
}

/** @param {unknown} error @returns {never} */
function explainConflict(error) {
    refresh();
    throw Problem.is(error, 'conflict', 'precondition-failed', 'other-epoch')
        ? new Error('Somebody has changed values, schemas, rollouts or proposals here meanwhile. Check this page, and try again.')
        : error;
}
