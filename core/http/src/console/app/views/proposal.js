// One proposal: what it would change, the decision, and what became of it.
import { h, useRef, useState } from '../preact.js';
import { send } from '../api.js';
import { useApi, useMissingGrant, useReading } from '../reading.js';
import { isEmpty } from '../changes.js';
import { addToDraft, namespacesOf } from '../draft.js';
import { approve, close } from '../proposals/actions.js';
import { homeOf, root } from '../proposals/names.js';
import { useIsApprover } from '../proposals/rights.js';
import { examine, withMoves } from '../proposals/state.js';
import { Form, NOT_BLANK, address, all, badge, button, field, go, loaded, muted, note, row, submit, time } from '../ui.js';
import { marked } from '../unseen.js';
import { useWork } from '../work.js';
import { NodeApproval } from './node-approval.js';
import { showSaved, unchangedKeys, usePreview } from './preview.js';
import { ProposedValues, ending } from './proposal-end.js';
import { EnforcementNotice, turnedOff } from './proposals.js';

/** All other states warn. @type {Record<string, 'info' | 'bad' | 'good'>} */
const TONES = { open: 'info', invalid: 'bad', approved: 'good' };

/** Leaves room for the proposal's title and author in a reason of 1 KiB. */
const REASON_BYTES_MAX = 650;

/** @typedef {import('../proposals/state.js').Proposal} Found */

/** @param {import('../ui.js').ViewProps} props */
export function Proposal({ at: { prefix, id } }) {
    const found = useReading(id, root ? () => examine({ prefix, id }) : undefined);
    // The page follows changes, but other content must not appear under the approver's pointer.
    const content = found.data && `${found.data.revision} ${found.data.text}`;
    const first = useRef(content);
    first.current ??= content;
    const [chosen = first.current, choose] = useState(/** @type {string | undefined} */ (undefined));
    if (!root) {
        return turnedOff();
    }
    return loaded(found, (proposal) => [
        row(h('h1', null, `Proposal for ${prefix}`), stateBadge(proposal)),
        muted(`Proposed by ${proposal.author}`, proposal.time && all(', ', time(proposal.time))),
        h('p', null, marked(proposal.reason)),
        content === chosen || proposal.removal
            ? h(Details, { key: content, proposal })
            : note(
                  'warn',
                  'This proposal was changed while you looked at it. ',
                  button('Review it again', () => choose(content)),
              ),
    ]);
}

/** @param {Found} proposal */
function stateBadge({ state, approval }) {
    const shown = approval?.phase === 'aborted' ? 'aborted' : state;
    return badge(TONES[shown] ?? 'warn', shown);
}

/** What the user has typed on that proposal's page. @param {Found} proposal */
const useTyped = ({ prefix, id }) =>
    useWork(
        address('proposal', { prefix, id }),
        `your decision on a proposal for ${prefix}`,
        /** @type {{timing?: import('../timing.js').Timing, why?: string}} */ ({}),
    );

/** @param {{proposal: Found}} props */
function Details({ proposal }) {
    const { state, obstacle, removal, list, prefix, id } = proposal;
    const url = new URL(address('proposal', { prefix, id }), location.href).href;
    return all(
        ending(proposal),
        obstacle && note(TONES[state] ?? 'warn', `This cannot be approved. ${obstacle}`),
        state !== 'open' && h(LeftOver, { proposal }),
        state !== 'open' && list.length > 0 && h(ProposedValues, { proposal }),
        state === 'open' && [
            field('Link for a colleague', { readOnly: true, value: url, onFocus: (event) => event.currentTarget.select() }),
            h(EnforcementNotice, null),
            h(Approval, { proposal }),
        ],
        !removal && h(Closing, { proposal }),
        list.length > 0 &&
            state !== 'invalid' &&
            state !== 'approved' &&
            h(Form, { onSubmit: () => copyToDraft(list) }, row(h('button', null, 'Copy into my draft'))),
    );
}

/** Shows what was typed into fields that are gone. @param {{proposal: Found}} props */
function LeftOver({ proposal }) {
    const [{ timing, why }, keep] = useTyped(proposal);
    const isRejectable = !proposal.removal && proposal.state !== 'approved';
    if (!timing && (!why || isRejectable)) {
        return null;
    }
    const texts = [timing?.reason !== shortened(proposal.reason) && timing?.reason, !isRejectable && why].filter(Boolean);
    return note(
        'info',
        texts.length > 0 ? `You had typed: ${texts.join(' / ')} ` : 'You had begun to approve it. ',
        button('Discard', () => keep(isRejectable && why ? { why } : undefined), { class: 'small' }),
    );
}

/** @param {{proposal: Found}} props */
function Approval({ proposal }) {
    const targets = namespacesOf(proposal.list);
    const missing = useMissingGrant([...targets, homeOf(proposal.prefix)]);
    const isApprover = useIsApprover(targets);
    /** @param {string} [why] */
    const otherwise = (why) => h(WriterApproval, { proposal, missing: why });
    return missing && isApprover ? h(NodeApproval, { proposal, otherwise }) : otherwise(missing);
}

/** With the user's own WRITE. @param {{proposal: Found, missing?: string}} props `missing` says why they cannot approve */
function WriterApproval({ proposal, missing }) {
    const { list } = proposal;
    const [typed, keep] = useTyped(proposal);
    const { timing = { ...proposal.timing, reason: shortened(proposal.reason) } } = typed;
    /** @param {typeof timing} next */
    const setTiming = (next) => keep({ ...typed, timing: next });
    const [progress, report] = useState('');
    const { shown, effects, fields, isValid, canStart } = usePreview(list, timing, setTiming, {
        isForOthers: Boolean(missing),
        asked: proposal.force,
        rowsMax: Infinity,
    });
    const mayApprove = isValid && canStart && shown?.accepted && !shown.differences.every(isEmpty);
    async function onSubmit() {
        if (shown) {
            const saved = await approve(proposal, shown, timing, report);
            keep();
            showSaved(saved, list, timing);
        }
    }
    return all(
        progress ? note('warn', progress) : [effects, shown && !shown.refusal && unchangedKeys(list, shown)],
        missing
            ? [
                  h('fieldset', { disabled: true, class: 'plain' }, fields),
                  note('info', `It waits for an approver. You cannot approve it: ${missing}.`),
              ]
            : h(Form, { onSubmit }, h('div', { onKeyDown: ignoreEnter }, fields), submit('Approve and save', !mayApprove)),
    );
}

/** @param {string} reason */
const shortened = (reason) => reason.slice(0, new TextEncoder().encodeInto(reason, new Uint8Array(REASON_BYTES_MAX)).read);

/** Somebody who types the reason for a rejection into the wrong field must not approve. @param {KeyboardEvent} event */
const ignoreEnter = (event) => event.key === 'Enter' && event.target instanceof HTMLInputElement && event.preventDefault();

/** @param {{proposal: Found}} props */
function Closing({ proposal }) {
    const user = useApi('Caller', 'caller').data?.principals[0];
    const missing = useMissingGrant([homeOf(proposal.prefix)]);
    const [typed, keep] = useTyped(proposal);
    if (!user || missing) {
        return null;
    } else if (proposal.state === 'approved') {
        return h(Form, { onSubmit: () => close(proposal, 'Approved') }, submit('Take it off the list'));
    }
    // an author may be followed by a name or a certificate, and that of a token file has no prefix
    const isOwn = `${proposal.author} `.startsWith(`${user.replace(/^token:/, '')} `);
    const [action, outcome] = isOwn ? ['Withdraw', 'Withdrawn'] : ['Reject', 'Rejected'];
    const { why = '', timing } = typed;
    return h(
        Form,
        { onSubmit: () => close(proposal, `${outcome}. ${why}`.trim()).then(() => keep()) },
        row(
            field(`Why you ${action.toLowerCase()} it`, {
                value: why,
                required: !isOwn,
                ...NOT_BLANK,
                size: 40,
                onInput: ({ currentTarget: { value } }) => keep(value || timing ? { timing, why: value } : undefined),
            }),
            h('button', null, action),
        ),
    );
}

/** @param {Found['list']} list */
async function copyToDraft(list) {
    const { position } = await send('Head', 'head');
    const changes = await Promise.all(list.map(withMoves));
    for (const namespace of namespacesOf(list)) {
        addToDraft(
            { namespace, base: position },
            changes.filter((change) => change.namespace === namespace),
        );
    }
    go('draft');
}
