// Asks the node to store, approve or close a proposal.
import { refresh, send } from '../api.js';
import { Problem } from '../problem.js';
import { namespacesOf } from '../draft.js';
import { save } from '../save.js';
import { conditionsOf, requireFuture } from '../writes.js';
import { rollbackText, toText } from './format.js';
import { commonPrefix, homeOf } from './names.js';

/** @typedef {import('../timing.js').Timing} Timing */
/** @typedef {(text: string) => void} Report */

/**
 * Returns the proposal's name.
 * @param {string} id @param {import('../draft.js').Change[]} list
 * @param {Timing & {force?: string[]}} terms with the codes that its approval is to overrule
 * @param {Report} report
 */
export async function propose(id, list, { force = [], ...timing }, report) {
    requireFuture(timing);
    const body = { text: toText(list, timing, force), conditions: conditionsOf(list) };
    return store({ prefix: commonPrefix(namespacesOf(list)), id }, body, timing.reason, report);
}

/**
 * Returns the proposal's name.
 * @param {string} id @param {import('./format.js').Rollback & {reason: string}} rollback
 * @param {Api['Tried']} shown its dry run @param {Report} report
 */
export function proposeRollback(id, { reason, ...rollback }, shown, report) {
    const namespaces = shown.differences.map(({ namespace }) => namespace);
    const conditions = namespaces.map((namespace) => ({ namespace, unchangedSince: shown.position, withRollouts: true }));
    return store({ prefix: commonPrefix(namespaces), id }, { text: rollbackText(namespaces, rollback), conditions }, reason, report);
}

/** @param {import('./names.js').Name} name @param {Api['NewProposal']} body @param {string} reason @param {Report} report */
async function store(name, body, reason, report) {
    const { prefix, id } = name;
    const query = { namespaceName: prefix, id };
    await save({ path: 'proposals/-', query, body, namespace: homeOf(prefix), reason, proposal: name }, report);
    return name;
}

/** The parameters that name it as it was reviewed. @param {Api['Proposal']} proposal */
export const queryOf = ({ prefix, id, revision }) => ({ namespaceName: prefix, id, revision });

/**
 * @param {Api['Proposal']} proposal @param {string} ifMatch the position of the preview
 * @param {Query} [choices] a writer's timing, reason and force
 * @returns {Promise<import('../save.js').Saved>}
 */
export async function approve(proposal, ifMatch, choices) {
    const query = { ...queryOf(proposal), ...choices };
    const answer = await send('Approved', 'approvals/-', { method: 'POST', query, ifMatch }).catch(explain);
    refresh(answer.position);
    return 'id' in answer ? { rollout: answer.id } : { revision: answer.revision };
}

/** Rejects or withdraws it, or takes an approved one off the list. @param {Api['Proposal']} proposal @param {string} [because] */
export async function close(proposal, because) {
    const query = { ...queryOf(proposal), because };
    refresh((await send('Written', 'proposals/-', { method: 'DELETE', query }).catch(explain)).position);
}

/** @param {unknown} error @returns {never} */
function explain(error) {
    refresh();
    throw Problem.isOutcomeUnknown(error)
        ? new Error('It is unknown whether your decision was stored. If this page does not show it once a node answers, try again.')
        : error;
}
