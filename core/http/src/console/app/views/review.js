// Shows what the draft would do, and saves it.
import { h, useState } from '../preact.js';
import { Problem, send, useApi } from '../api.js';
import { differences } from '../changes.js';
import { draft, draftOf, setDraft, unitsOf, valuesOf } from '../draft.js';
import { save } from '../save.js';
import { Form, address, all, button, field, go, link, loaded, note, reasonField, row, submit } from '../ui.js';
import { hasUnseen } from '../unseen.js';
import { isHidden, isSealed, value, verdict } from '../values.js';
import { discardWork, useWork, work } from '../work.js';

const MODES = { now: 'Now', temporary: 'For a time', scheduled: 'At a time', rollout: 'As a rollout' };

const BLANK_FORM = { mode: 'now', duration: '30m', at: '', steps: '1, 50%', observe: '5m', audience: 'nodes', reason: '' };

/** @typedef {typeof BLANK_FORM} Timing */

export function Review() {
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
            ? h(Unsaved, { list })
            : h('p', { class: 'empty' }, 'Your draft is empty. Edit a value under Browse, and it appears here.'),
    );
}

/** @param {{list: import('../draft.js').Change[]}} props */
function Unsaved({ list }) {
    const [timing, setTiming] = useWork(address('draft'), 'the reason and time of the next save', BLANK_FORM);
    const { reason } = timing;
    const units = unitsOf(list);
    const [progress, report] = useState('');
    const isRollout = timing.mode === 'rollout';
    const query = { dryRun: true };
    const tried = useApi('Tried', 'transactions', { query, body: transaction(list) });
    const isTemporary = timing.mode === 'temporary';
    const timed = useApi('Tried', isTemporary ? 'transactions' : '', { query, body: isTemporary && transaction(list, timing) });
    const preview = isTemporary ? timed : tried;
    const plan = useApi('RolloutStarted', isRollout ? 'rollouts' : '', { query, body: rollout(list, timing) });
    const refusal = tried.data?.refusal;
    const isOutdated = Problem.is(refusal ? Problem.of(refusal) : tried.error, 'conflict', 'other-epoch');
    const removesForGood = isTemporary && units.some((unit) => unit.every((change) => change.value === null));
    const moved = list.filter((change) => change.moves);
    const movesLater = timing.mode !== 'now' && moved.length > 0;

    async function onSubmit() {
        if (timing.mode === 'scheduled' && new Date(timing.at) <= new Date()) {
            throw new Error('That time has passed. Choose a later one, or save now.');
        }
        let position = tried.data?.position;
        if ((isRollout || timing.mode === 'scheduled') && list.some((change) => change.order)) {
            // the places of new keys can be stored before the keys exist
            const body = { ...transaction(list), changes: [] };
            ({ position } = await send('Written', 'transactions', { query: { because: reason }, body }));
        }
        const write = isRollout
            ? { path: 'rollouts', body: rollout(list, timing), ifMatch: position }
            : { path: 'transactions', body: transaction(list, timing) };
        const saved = await save({ ...write, namespace: list[0].namespace, reason }, report);
        setDraft(draft.value.filter((change) => !list.includes(change)));
        setTiming();
        if (timing.mode === 'scheduled') {
            go('pending');
        } else if (saved.rollout) {
            go('rollout', { id: saved.rollout });
        } else {
            const [ns, ...others] = new Set(list.map((change) => change.namespace));
            go('arrival', { revision: saved.revision, ns, also: others.join('\n') || null });
        }
    }

    function discard() {
        if (confirm('Discard the whole draft?')) {
            setDraft([]);
            setTiming();
        }
    }

    const drops = units.map(([change, ...items]) =>
        button(`${change.key || 'the order'} ×`, () => setDraft(list.filter((other) => other !== change && !items.includes(other))), {
            class: 'small',
            title: change.namespace,
            'aria-label': `Take ${change.key || 'the order'} of ${change.namespace} out of the draft`,
        }),
    );
    return all(
        row(drops),
        moved.map((change) => note('info', `The keys of ${change.namespace} change their order.`)),
        progress
            ? note('warn', progress)
            : isOutdated
              ? conflict(refusal?.namespace ?? list[0].namespace, Problem.is(tried.error, 'other-epoch'))
              : loaded(preview, (data) => [
                    differences(data.differences, preview.reveal),
                    unseenInSecrets(data),
                    (!isRollout || !data.accepted) && verdict(data),
                ]),
        h(
            Form,
            { onSubmit },
            h(TimingFields, { timing, setTiming }),
            isRollout &&
                loaded(plan, (data) => [
                    'accepted' in data && tried.data?.accepted && verdict(data),
                    h(
                        'ul',
                        null,
                        data.plan.map((line) => h('li', null, line)),
                    ),
                ]),
            timing.mode === 'scheduled' &&
                note('info', 'Above is what it would do now. Nothing ends before it is due, and it is checked again then.'),
            isTemporary &&
                tried.data?.endedTemporaryValues?.map(({ namespace, key, restores }) =>
                    note(
                        'info',
                        `Afterwards ${key} goes back to `,
                        value(key, restores, () => tried.reveal(key, namespace)),
                    ),
                ),
            removesForGood && note('bad', 'A removal cannot be temporary. Take it out of the draft, or save now.'),
            movesLater && note('bad', 'A change of order is for everybody and for good. Take it out of the draft, or save now.'),
            reasonField(reason, (typed) => setTiming({ ...timing, reason: typed }), true),
            row(submit('Save', !preview.data?.accepted || removesForGood || movesLater), button('Discard the draft', discard)),
        ),
    );
}

/** A mask would hide the line break of a pasted password. @param {Api['Tried']} tried */
function unseenInSecrets(tried) {
    return tried.differences.flatMap(({ namespace, changes }) => {
        const masked = new Set(changes.filter(({ after = '' }) => isHidden(after) || isSealed(after)).map(({ key }) => key));
        return draftOf(namespace)
            .filter((change) => masked.has(change.key) && hasUnseen(change.value ?? ''))
            .map(({ key }) => note('warn', `The value of ${key} has white space at an end, or invisible characters.`));
    });
}

/** @param {string} ns @param {boolean} isRestored */
function conflict(ns, isRestored) {
    const rebase = async () => {
        const { position } = await send('Head', 'head');
        setDraft(draft.value.map((change) => ({ ...change, base: position })));
    };
    return note(
        'warn',
        isRestored ? 'The cluster was restored or continued from a backup' : `${ns} was changed`,
        ' after you began. Nothing is overwritten, and your draft is kept.',
        draftOf(ns).some((change) => change.mask) &&
            ' It has secrets as they were then. If one of them has changed, take it out of the draft with its list, and edit that again.',
        h(Form, { onSubmit: rebase }, row(submit('Compare my draft with the new values'), link('See what changed', 'history', { ns }))),
    );
}

/** @param {{timing: Timing, setTiming: (timing: Timing) => void}} props */
function TimingFields({ timing, setTiming }) {
    /** @param {keyof Timing} name @param {Record<string, string>} choices */
    const choice = (name, choices) =>
        row(
            Object.entries(choices).map(([id, title]) =>
                h(
                    'label',
                    null,
                    h('input', { type: 'radio', name, checked: timing[name] === id, onChange: () => setTiming({ ...timing, [name]: id }) }),
                    title,
                ),
            ),
        );
    /** @param {string} label @param {keyof Timing} name */
    const input = (label, name, type = 'text') =>
        field(label, {
            type,
            required: true,
            value: timing[name],
            onInput: (event) => setTiming({ ...timing, [name]: event.currentTarget.value }),
        });
    return h(
        'fieldset',
        null,
        h('legend', null, 'When'),
        choice('mode', MODES),
        timing.mode === 'temporary' && input('For how long, such as 30m or 8h', 'duration'),
        timing.mode === 'scheduled' && input('In your time zone', 'at', 'datetime-local'),
        timing.mode === 'rollout' && [
            choice('audience', { nodes: 'Node by node', requests: 'To a share of requests' }),
            row(input('Steps', 'steps'), input('Observe each for', 'observe')),
        ],
    );
}

/** @param {import('../draft.js').Change[]} list @param {Timing} [timing] @returns {Api['Transaction']} */
function transaction(list, timing) {
    const expiresAfter = timing?.mode === 'temporary' ? timing.duration : undefined;
    const conditions = new Map(list.map(({ namespace, base }) => [base + namespace, { namespace, unchangedSince: base }]));
    const values = list.filter((change) => !change.order);
    const orders = list.flatMap(({ namespace, order }) => (order && timing?.mode !== 'scheduled' ? [[namespace, order]] : []));
    return {
        conditions: [...conditions.values()],
        changes: values.map(({ namespace, key, value: text }) =>
            text === null ? { namespace, key, remove: true } : { namespace, key, value: text, expiresAfter },
        ),
        order: orders.length > 0 ? Object.fromEntries(orders) : undefined,
        effectiveAt: timing?.mode === 'scheduled' ? new Date(timing.at).toISOString() : undefined,
    };
}

/** @param {import('../draft.js').Change[]} list @param {Timing} timing @returns {Api['RolloutStart']} */
function rollout(list, { steps, observe, audience }) {
    const namespaces = Object.fromEntries(
        [...new Set(list.map((change) => change.namespace))].map((name) => [name, { values: valuesOf(draftOf(name)) }]),
    );
    return { namespaces, steps: steps.split(',').map((step) => step.trim()), observe, requests: audience === 'requests' };
}
