// Shows what the draft would do, and saves or proposes it.
import { h, useEffect, useState } from '../preact.js';
import { Problem } from '../problem.js';
import { useApi } from '../reading.js';
import { isEmpty } from '../changes.js';
import { draft, draftToSave, firstPart, namespacesOf, partSize, removeFromDraft, setDraft, undoneBy, unitsOf } from '../draft.js';
import { replacedList } from '../lists.js';
import { propose } from '../proposals/actions.js';
import { commonPrefix, newId, root } from '../proposals/names.js';
import { useDraftRights } from '../proposals/rights.js';
import { wasStored } from '../proposals/state.js';
import { rebaseDraft } from '../rebase.js';
import { BLANK_TIMING } from '../timing.js';
import { Form, address, all, button, count, focusPage, go, link, muted, note, row, some, submit } from '../ui.js';
import { discardWork, useWork, work } from '../work.js';
import { saveChanges } from '../writes.js';
import { Collision } from './collision.js';
import { showSaved, usePreview } from './preview.js';

const CHIPS_MAX = 20;

/** @typedef {import('../draft.js').Change} Change */

/** It keeps a proposal's id, so that a second attempt makes no second proposal. @type {import('../timing.js').Timing & {id?: string}} */
const BLANK_FORM = BLANK_TIMING;

/** @param {import('../ui.js').ViewProps} props */
export function Review({ at }) {
    const list = draft.use();
    return all(
        h('h1', null, 'Draft'),
        Object.entries(work.use())
            .filter(([href]) => href !== address('draft') || list.length === 0)
            .map(([href, { title }]) =>
                note(
                    'info',
                    'Unfinished, and not in the draft: ',
                    h('a', { href }, title),
                    ' ',
                    button('Discard', () => confirm(`Discard ${title}?`) && discardWork(href), { class: 'small' }),
                ),
            ),
        list.length > 0
            ? h(Unsaved, { whole: list, at })
            : h('p', { class: 'empty' }, 'Your draft is empty. Edit a value under Browse, and it appears here.'),
    );
}

/** @param {{whole: Change[], at: Record<string, string>}} props with the namespace of the `text` that the user comes from */
function Unsaved({ whole, at }) {
    partSize.use();
    useEffect(() => () => partSize.set(Infinity), []);
    const list = draftToSave();
    const [timing, setTiming] = useWork(address('draft'), 'the reason and time of the next save', BLANK_FORM);
    const [progress, report] = useState('');
    const namespaces = namespacesOf(list);
    const { mayPropose, mustPropose } = useDraftRights(namespaces);
    const { tried, shown, effects, fields, isValid } = usePreview(list, timing, setTiming, { isForOthers: mustPropose });
    const refusal = tried.data?.refusal;
    const problem = refusal ? Problem.of(refusal) : tried.error;
    const isOutdated = Problem.is(problem, 'conflict', 'other-epoch');
    const limits = useApi('Limits', Problem.is(problem, 'limit-exceeded') ? 'limits' : '').data?.limits;
    const changesMax = limits?.find(({ limit }) => limit === 'TRANSACTION_CHANGES')?.max ?? Infinity;
    const colliding = unitsOf(list).filter((unit) => undoneBy(unit).length > 0);
    // A schedule may be meant to bring the present values back.
    const isIdle =
        timing.mode !== 'scheduled' && shown && !shown.refusal && shown.differences.every(isEmpty) && shown.abortedRollouts.length === 0;
    const isBlocked = !isValid || isIdle || colliding.some(([{ collision }]) => !collision?.isKept);

    /** @param {Record<string, string>} given */
    async function onSubmit({ intent }) {
        if (intent === 'propose') {
            if (timing.id && (await wasStored({ prefix: commonPrefix(namespaces), id: timing.id }))) {
                setTiming({ ...timing, id: undefined });
                throw new Error(
                    'Your earlier attempt was stored after all: see the first page. Discard this draft, unless you want a second proposal.',
                );
            }
            const id = timing.id ?? newId();
            setTiming({ ...timing, id });
            const name = await propose(id, list, { ...timing, force: shown?.force }, report);
            clear();
            go('proposal', name);
        } else if (shown) {
            const saved = await saveChanges({ list, timing, tried: shown }, report);
            clear();
            showSaved(saved, list, timing);
        }
    }

    function clear() {
        removeFromDraft(list);
        setTiming();
    }

    function discard() {
        if (confirm('Discard the whole draft?')) {
            setDraft([]);
            focusPage();
            setTiming();
        }
    }

    return all(
        row(some(unitsOf(whole), CHIPS_MAX, 'change', (units) => units.map(chip))),
        list !== whole &&
            note(
                'info',
                `This is the first part: ${count(list.length, 'change')}. The other ${whole.length - list.length} stay in the draft.`,
            ),
        !isOutdated && list.filter((change) => change.isUnmerged).map(unmergedNote),
        !isOutdated && list.filter((change) => change.shiftedBy).map(shiftedNote),
        !isOutdated && colliding.map((unit) => h(Collision, { key: `${unit[0].namespace} ${unit[0].key}`, unit })),
        list.filter((change) => change.moves).map((change) => note('info', `The keys of ${change.namespace} change their order.`)),
        progress
            ? note('warn', progress)
            : isOutdated
              ? conflict(refusal?.namespace ?? list[0].namespace, Problem.is(tried.error, 'other-epoch'))
              : list.length > changesMax
                ? tooMany(list, changesMax)
                : [effects, isIdle && note('info', 'There is nothing to save: the values are like this already.')],
        at.text && refusal && !isOutdated && row(link('Back to the text', 'text', { ns: at.text, format: at.format })),
        h(
            Form,
            { onSubmit },
            fields,
            row(
                !mustPropose && submit('Save', isBlocked),
                mayPropose &&
                    h(
                        'button',
                        {
                            name: 'intent',
                            value: 'propose',
                            class: mustPropose ? 'primary' : '',
                            disabled: isBlocked,
                        },
                        'Propose',
                    ),
                button('Discard the draft', discard),
            ),
            mayPropose &&
                muted(mustPropose ? 'Nothing changes until somebody else approves it.' : 'You have WRITE, so you need nobody’s approval.'),
            root &&
                !mayPropose &&
                namespaces.length > 1 &&
                muted('The namespaces of one proposal must be unsealed, and share a prefix for which you may propose.'),
        ),
    );
}

/** @param {Change[]} unit */
function chip(unit) {
    const [{ key, namespace }] = unit;
    function drop() {
        removeFromDraft(unit);
        focusPage();
    }
    return button(`${key || 'the order'} ×`, drop, {
        class: 'small',
        title: namespace,
        'aria-label': `Take ${key || 'the order'} of ${namespace} out of the draft`,
    });
}

/** @param {Change[]} list @param {number} max */
function tooMany(list, max) {
    function split() {
        partSize.set(max);
        focusPage();
    }
    return note(
        'bad',
        `One save takes at most ${count(max, 'change')}, and this draft has ${list.length.toLocaleString('en')}, counting each item of a list. `,
        firstPart(list, max).length > 0
            ? ['You can save it in parts, which applications get one after the other.', row(button('Review the first part', split))]
            : 'A list is saved whole, so shorten it, or ask an administrator to raise the limit.',
    );
}

/** @param {Change} change */
function unmergedNote(change) {
    const subject = change.order ? 'the order of keys' : `the list ${replacedList(change)}`;
    return note(
        'warn',
        `The history does not tell what others did to ${subject} in ${change.namespace}. Your draft may undo it: check each row.`,
    );
}

/** @param {Change} change */
const shiftedNote = ({ key, namespace, shiftedBy }) =>
    note('warn', `${key} in ${namespace} may be in another item now, since ${shiftedBy} has changed its list. Check it before you save.`);

/** @param {string} ns @param {boolean} isRestored */
function conflict(ns, isRestored) {
    const onSubmit = () => rebaseDraft().then(focusPage);
    return note(
        'warn',
        isRestored ? 'The cluster was restored or continued from a backup' : `${ns} was changed`,
        ' after you began. Nothing is overwritten, and your draft is kept.',
        h(Form, { onSubmit }, row(submit('Compare my draft with the new values'), link('See what changed', 'history', { ns }))),
    );
}
