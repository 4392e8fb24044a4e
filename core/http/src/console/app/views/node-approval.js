// The approval by somebody without WRITE, for whom the node writes. It shows the node's dry run, and nothing can be edited.
import { h } from '../preact.js';
import { refresh, send } from '../api.js';
import { Problem } from '../problem.js';
import { useApi } from '../reading.js';
import { differences, isEmpty } from '../changes.js';
import { askedForce } from '../force.js';
import { TimingFields } from '../timing.js';
import { Form, all, loaded, muted, submit } from '../ui.js';
import { verdict } from '../values.js';
import { showSaved, unchangedKeys, unseenInSecrets } from './preview.js';

/** @param {{proposal: import('../proposals/state.js').Proposal, otherwise: (why: string) => Children}} props */
export function NodeApproval({ proposal, otherwise }) {
    const { prefix, id, revision, list, timing, force } = proposal;
    const query = { namespaceName: prefix, id, revision };
    const preview = useApi('Tried', 'approvals/-', { method: 'POST', query: { ...query, dryRun: true } });
    if (preview.error) {
        return otherwise(Problem.is(preview.error, 'not-found') ? 'this node is too old to write for approvers' : preview.error.message);
    }

    /** @param {string} ifMatch */
    async function approve(ifMatch) {
        const answer = await send('Approved', 'approvals/-', { method: 'POST', query, ifMatch }).catch(explain);
        refresh(answer.position);
        showSaved('id' in answer ? { rollout: answer.id } : { revision: answer.revision }, list, timing);
    }

    return loaded(preview, (shown) =>
        all(
            differences(shown.differences, preview.reveal, Infinity),
            unseenInSecrets(list, shown),
            askedForce(force, [shown]),
            verdict(shown, { asked: force }),
            !shown.refusal && unchangedKeys(list, shown),
            h('fieldset', { disabled: true, class: 'plain' }, h(TimingFields, { timing, setTiming: () => {} })),
            /** @type {{plan?: string[]}} */ (shown).plan?.map((line) => h('p', null, line)),
            muted('The node writes this as it was proposed. For other values or another time, somebody has to propose it again.'),
            h(
                Form,
                { onSubmit: () => approve(shown.position) },
                submit('Approve and save', !shown.accepted || shown.differences.every(isEmpty)),
            ),
        ),
    );
}

/** The page finds the write by its reason. @param {unknown} error @returns {never} */
function explain(error) {
    refresh();
    throw Problem.isOutcomeUnknown(error)
        ? new Error('It is unknown whether this was saved. This page shows it as soon as a node answers.')
        : error;
}
