// One proposal: what it would change, the decision, and what became of it.
import { h, useEffect, useRef, useState } from '../preact.js';
import { refresh, send } from '../api.js';
import { useMissingGrant, useReading } from '../reading.js';
import { isEmpty } from '../changes.js';
import { addToDraft, namespacesOf } from '../draft.js';
import { forceParameter } from '../force.js';
import { approve, close } from '../proposals/actions.js';
import { timingOf } from '../proposals/format.js';
import { homeOf, root } from '../proposals/names.js';
import { readAsDraft, withMoves } from '../proposals/state.js';
import { Form, NOT_BLANK, address, all, badge, button, field, go, link, loaded, muted, note, row, submit, time } from '../ui.js';
import { marked } from '../unseen.js';
import { useWork } from '../work.js';
import { NodeApproval } from './node-approval.js';
import { showSaved, unchangedKeys, usePreview } from './preview.js';
import { ProposedValues, ending, rollbackSubject } from './proposal-end.js';
import { EnforcementNotice, turnedOff } from './proposals.js';
import { PartlyUndone } from './rollback.js';

/** All other states warn. @type {Record<string, 'info' | 'bad' | 'good'>} */
const TONES = { open: 'info', invalid: 'bad', approved: 'good' };

/** The node's clock may be behind. */
const OVERDUE_AFTER_MILLIS = 2000;

const DAY_MILLIS = 86_400_000;

/** @typedef {import('../proposals/state.js').Proposal} Found */

/** @param {import('../ui.js').ViewProps} props */
export function Proposal({ at: { prefix, id } }) {
    const found = useReading(id, root ? () => readAsDraft({ prefix, id }) : undefined);
    useRefreshWhenDue(found.data);
    // The page follows changes, but other content must not appear under the approver's pointer.
    const content = found.data && JSON.stringify([found.data.revision, found.data.content]);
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

/** Refreshes the page when it becomes overdue, since no commit marks that moment. @param {Found} [proposal] */
function useRefreshWhenDue(proposal) {
    useEffect(() => {
        const timing = proposal?.state === 'open' ? proposal.content?.timing : undefined;
        const left = timing?.mode === 'scheduled' ? Date.parse(timing.at) - Date.now() : Infinity;
        const timer = left < DAY_MILLIS ? setTimeout(() => refresh(), Math.max(0, left) + OVERDUE_AFTER_MILLIS) : undefined;
        return () => clearTimeout(timer);
    }, [proposal]);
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
    const { state, obstacle, approval, removal, list, content, prefix, id } = proposal;
    const url = new URL(address('proposal', { prefix, id }), location.href).href;
    const canBeRetimed = state === 'overdue' && proposal.approveAs === 'writer';
    const isOpen = state === 'open' || canBeRetimed;
    const back = content?.rollback && wayBack(content.namespaces[0], content.rollback);
    return all(
        ending(proposal),
        canBeRetimed
            ? note('warn', 'Its time has passed. To approve it, choose another.')
            : obstacle && note(TONES[state] ?? 'warn', `This cannot be approved: ${obstacle}.`),
        rollbackSubject(proposal),
        isOpen
            ? [
                  field('Link for a colleague', { readOnly: true, value: url, onFocus: (event) => event.currentTarget.select() }),
                  h(EnforcementNotice, null),
                  back?.view === 'rollback' && h(PartlyUndone, { at: back.at }),
                  h(Approval, { proposal }),
              ]
            : [h(LeftOver, { proposal }), h(ProposedValues, { proposal })],
        back && !isOpen && !approval && state !== 'invalid' && row(link(`Start this ${back.view} again`, back.view, back.at)),
        !removal && h(Closing, { proposal }),
        list.length > 0 &&
            state !== 'invalid' &&
            (state !== 'approved' || approval?.phase === 'aborted') &&
            h(Form, { onSubmit: () => copyToDraft(list) }, row(h('button', null, 'Copy into my draft'))),
    );
}

/** Returns the view in which it was proposed. @param {string} ns @param {{undo: boolean, revision: number, key?: string}} rollback */
const wayBack = (ns, { undo, revision, key }) =>
    undo ? { view: 'undo', at: { ns, revision } } : { view: 'rollback', at: { ns, key, to: revision } };

/** Shows what was typed into fields that are gone. @param {{proposal: Found}} props */
function LeftOver({ proposal }) {
    const [{ timing, why }, keep] = useTyped(proposal);
    const isRejectable = !proposal.removal && proposal.state !== 'approved';
    // A reason to reject is of no use once somebody else has decided.
    useEffect(() => {
        if (why && !timing && !isRejectable) {
            keep();
        }
    });
    if (!timing) {
        return null;
    }
    const texts = [timing.reason !== proposal.reason && timing.reason, !isRejectable && why].filter(Boolean);
    return note(
        'info',
        texts.length > 0 ? `You had typed: ${texts.join(' / ')} ` : 'You had begun to approve it. ',
        button('Discard', () => keep(isRejectable && why ? { why } : undefined), { class: 'small' }),
    );
}

/** @param {{proposal: Found}} props */
function Approval({ proposal }) {
    const [, keep] = useTyped(proposal);
    const isRollback = Boolean(proposal.content?.rollback);
    /** @param {string} [missing] */
    const otherwise = (missing) =>
        isRollback ? all(h(ProposedValues, { proposal }), waiting(missing)) : h(WriterApproval, { proposal, missing });
    return proposal.approveAs === 'approver' || (proposal.approveAs && isRollback)
        ? h(NodeApproval, { proposal, otherwise, onApproved: () => keep() })
        : otherwise(proposal.cannotApprove);
}

/** @param {string} [why] the user cannot approve it */
const waiting = (why) => note('info', `It waits for an approver. You cannot approve it: ${why}.`);

/** With the user's own WRITE. @param {{proposal: Found, missing?: string}} props `missing` says why they cannot approve */
function WriterApproval({ proposal, missing }) {
    const { list } = proposal;
    const [typed, keep] = useTyped(proposal);
    const { timing = proposal.timing } = typed;
    /** @param {typeof timing} next */
    const setTiming = (next) => keep({ ...typed, timing: next });
    const { shown, effects, fields, isValid, canStart } = usePreview(list, timing, setTiming, {
        isForOthers: Boolean(missing),
        asked: proposal.force,
        rowsMax: Infinity,
    });
    const isPast = timing.mode === 'scheduled' && new Date(timing.at) <= new Date();
    const mayApprove = isValid && !isPast && canStart && shown?.accepted && !shown.differences.every(isEmpty);
    async function onSubmit() {
        if (shown) {
            const saved = await approve(proposal, shown.position, {
                ...timingOf(timing),
                because: timing.reason === proposal.reason ? undefined : timing.reason,
                force: proposal.force.length > 0 ? undefined : forceParameter(shown.force),
            });
            keep();
            showSaved(saved, list, timing);
        }
    }
    return all(
        effects,
        shown && !shown.refusal && unchangedKeys(list, shown),
        missing
            ? [h('fieldset', { disabled: true, class: 'plain' }, fields), waiting(missing)]
            : h(Form, { onSubmit }, h('div', { onKeyDown: ignoreEnter }, fields), submit('Approve and save', !mayApprove)),
    );
}

/** Somebody who types the reason for a rejection into the wrong field must not approve. @param {KeyboardEvent} event */
const ignoreEnter = (event) => event.key === 'Enter' && event.target instanceof HTMLInputElement && event.preventDefault();

/** @param {{proposal: Found}} props */
function Closing({ proposal }) {
    const missing = useMissingGrant([homeOf(proposal.prefix)]);
    const [typed, keep] = useTyped(proposal);
    if (missing) {
        return null;
    } else if (proposal.state === 'approved') {
        return h(Form, { onSubmit: () => close(proposal) }, submit('Take it off the list'));
    }
    const action = proposal.own ? 'Withdraw' : 'Reject';
    const { why = '', timing } = typed;
    return h(
        Form,
        { onSubmit: () => close(proposal, why.trim()).then(() => keep()) },
        row(
            field(`Why you ${action.toLowerCase()} it`, {
                value: why,
                required: !proposal.own,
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
