// An approval in which nothing can be edited: by somebody without WRITE, for whom the node writes, or of a rollback.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { differences, isEmpty } from '../changes.js';
import { askedForce } from '../force.js';
import { approve, queryOf } from '../proposals/actions.js';
import { TimingFields } from '../timing.js';
import { Form, all, loaded, muted, submit } from '../ui.js';
import { verdict } from '../values.js';
import { reworded } from '../words.js';
import { showSaved, unchangedKeys, unseenInSecrets } from './preview.js';
import { useOverwritten } from './proposal-end.js';

/** @param {{proposal: import('../proposals/state.js').Proposal, otherwise: (why: string) => Children, onApproved: () => void}} props */
export function NodeApproval({ proposal, otherwise, onApproved }) {
    const { content, list, timing, force } = proposal;
    const preview = useApi('Tried', 'approvals/-', { method: 'POST', query: { ...queryOf(proposal), dryRun: true } });
    const remark = useOverwritten(proposal);
    if (preview.error) {
        return otherwise(preview.error.message);
    }

    /** @param {string} position */
    async function onSubmit(position) {
        const saved = await approve(proposal, position);
        onApproved();
        const places = (content?.namespaces ?? []).map((namespace) => ({ namespace, key: '', value: '', base: '' }));
        showSaved(saved, places, timing);
    }

    return loaded(preview, (shown) =>
        all(
            differences(shown.differences, preview.reveal, Infinity, remark),
            unseenInSecrets(list, shown),
            askedForce(force, [shown]),
            verdict(shown, { asked: force }),
            !shown.refusal && unchangedKeys(list, shown),
            !content?.rollback && h('fieldset', { disabled: true, class: 'plain' }, h(TimingFields, { timing, setTiming: () => {} })),
            /** @type {{plan?: string[]}} */ (shown).plan?.map((line) => h('p', null, reworded(line))),
            muted('The node writes this as it was proposed. For other values or another time, somebody has to propose it again.'),
            h(
                Form,
                { onSubmit: () => onSubmit(shown.position) },
                submit('Approve and save', !shown.accepted || shown.differences.every(isEmpty)),
            ),
        ),
    );
}
