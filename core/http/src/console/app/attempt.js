// The user's last save, from its request until they know what became of it. It outlasts a change of the view, a reload and a new login.
import { Shared } from './preact.js';
import { refresh, send } from './api.js';
import { draft, draftToSave, setDraft, unitsOf } from './draft.js';
import { NO_MAJORITY, Problem } from './problem.js';
import { ofUser, session, storageKey } from './session.js';
import { discardWork, work } from './work.js';

const STORED = storageKey('attempt');

const LOOK_EVERY_MILLIS = 2000;

/** A node waits 5 s for the cluster by default, so a write that is not found at once may still come. */
const MISSES_MIN = 3;

/** It can be set to wait longer. After so many, the write is looked for only before the next one. */
const MISSES_MAX = 45;

const HISTORY_PAGE = { last: 100, pageBytes: 1_000_000 };
const HISTORY_PAGES_MAX = 50;

/** What is typed in these views serves only their save. */
const SAVING_VIEW = /^#\/(draft|rollback|undo)\b/;
const DRAFT = '#/draft';

/** @typedef {{revision?: number, rollout?: string, isPending?: boolean, end?: string}} Saved with the `end` of a schedule that wrote nothing */
/** @typedef {{address: string, input?: string, units: string[]}} Origin the view of a save, what was typed there, and the draft if it is that */

/**
 * @typedef {object} Attempt
 * @property {'sending' | 'unknown' | 'missing' | 'saved' | 'failed'} state `missing` if it was not found, but might still come
 * @property {string} what equal for a repetition of the write
 * @property {string} mark in its reason
 * @property {string} namespace one that it changes
 * @property {import('./proposals/names.js').Name} [proposal] if it only stores that one, and so changes no value
 * @property {number} after a revision from before it
 * @property {Origin} origin
 * @property {number} misses how often a node that was up to date did not have it
 * @property {string} [why] it is unknown, or has failed
 * @property {Saved} [saved]
 */

export const attempt = ofUser(/** @type {Attempt | null} */ (null));

/** Whether the view that made the attempt is still open, and so tells of it. */
export const isAttended = new Shared(false);

attempt.set(JSON.parse(sessionStorage.getItem(STORED) ?? 'null'));
attempt.addEventListener('change', store);
addEventListener('hashchange', () => isAttended.set(false));
session.addEventListener('change', abandonAnswer);
abandonAnswer();

function store() {
    sessionStorage.removeItem(STORED);
    try {
        sessionStorage.setItem(STORED, JSON.stringify(attempt.value));
    } catch {
        // without room, it is followed until the next reload
    }
}

/** No answer reaches a page that was reloaded, or a login that has ended. */
function abandonAnswer() {
    isAttended.set(false);
    if (attempt.value?.state === 'sending') {
        attempt.set({ ...attempt.value, state: 'unknown' });
    }
}

/** @param {import('./draft.js').Change[]} unit */
const contentOf = (unit) => JSON.stringify(unit.map(({ namespace, key, value, order }) => [namespace, key, value, order]));

/** @param {string} address */
const inputAt = (address) => JSON.stringify(work.value[address]?.input);

/** Returns what a save in the present view uses up. @returns {Origin} */
export function originOfSave() {
    const view = location.hash.match(SAVING_VIEW)?.[0];
    const address = view === DRAFT ? DRAFT : view ? location.hash : '';
    return { address, input: inputAt(address), units: view === DRAFT ? unitsOf(draftToSave()).map(contentOf) : [] };
}

/** Takes what was saved out of the draft. What the user has edited since stays. @param {Attempt} made @param {Saved} saved */
export function settle(made, saved) {
    const { address, input, units } = made.origin;
    const used = new Set(units);
    const gone = new Set(unitsOf(draft.value).flatMap((unit) => (used.has(contentOf(unit)) ? unit : [])));
    setDraft(draft.value.filter((change) => !gone.has(change)));
    if (input === inputAt(address)) {
        discardWork(address);
    }
    attempt.set({ ...made, state: 'saved', saved });
}

/** @param {Attempt} made */
export const nounOf = ({ proposal }) => (proposal ? 'proposal' : 'save');

/** Returns what the user should know of it. @param {Attempt} made */
export function describe({ state, why = '', saved, proposal }) {
    const verb = proposal ? 'proposed' : 'saved';
    const revision = saved?.revision ? ` as revision ${saved.revision}` : '';
    if (saved?.end) {
        return `Your save went through, but its schedule was ${saved.end}.`;
    }
    return {
        sending: 'It has no answer yet.',
        unknown: `It is unknown whether this was ${verb}. ${why && `${why} `}The console keeps looking, also on other pages and after a reload.`,
        missing: `It has not been ${verb} so far. Nothing is lost here, so you can try again.`,
        saved: proposal ? 'Your proposal was stored.' : `Your save went through${revision}.`,
        failed: why,
    }[state];
}

/** @param {Attempt | null} made @returns {made is Attempt & {state: 'unknown' | 'missing'}} */
export const isUndecided = (made) => made?.state === 'unknown' || made?.state === 'missing';

/** Looks for it after a pause, if that is of use. Returns a function that cancels this. @param {Attempt | null} made */
export function lookLater(made) {
    const timer = isUndecided(made) && made.misses < MISSES_MAX ? setTimeout(() => look(made), LOOK_EVERY_MILLIS) : undefined;
    return () => clearTimeout(timer);
}

/** Replaces the attempt with what a node knows of it now. Returns the problem if no node can tell yet. @param {Attempt} made */
export async function look(made) {
    const { saved, error } = await find(made).then(
        (found) => ({ saved: found, error: undefined }),
        (failure) => ({ saved: undefined, error: /** @type {Error} */ (failure) }),
    );
    const isTemporary = Problem.is(error, 'lost', 'no-quorum', 'unavailable', 'other-epoch');
    if (saved && isUndecided(attempt.value) && attempt.value.mark === made.mark) {
        settle(attempt.value, saved);
    } else if (attempt.value === made) {
        const misses = made.misses + 1;
        if (!error) {
            attempt.set({ ...made, misses, why: '', state: misses < MISSES_MIN ? 'unknown' : 'missing' });
        } else if (isTemporary) {
            attempt.set({ ...made, why: Problem.is(error, 'no-quorum') ? NO_MAJORITY : error.message });
        } else {
            const place = made.proposal ? 'the open proposals' : made.namespace;
            const why = `The console cannot find out whether this was stored, so check ${place} before you try again. ${error.message}`;
            attempt.set({ ...made, state: 'failed', why });
        }
    }
    return isTemporary ? error : undefined;
}

/** @param {Attempt} made @returns {Promise<Saved | undefined>} */
async function find(made) {
    const { position: atLeast } = await send('Head', 'head', { query: { sync: true, history: true, timeout: '5s' } });
    /** @param {{reason: string}} written */
    const isOwn = ({ reason }) => reason.includes(made.mark);
    const rollout = (await send('Rollouts', 'rollouts', { query: { atLeast } })).rollouts.find(isOwn);
    const pending = (await send('PendingList', 'pending', { query: { atLeast } })).pending.find(isOwn);
    const found = rollout ?? pending ?? (await findCommit(made, atLeast, isOwn));
    const saved = found
        ? { revision: found.revision, rollout: rollout?.id, isPending: Boolean(pending) }
        : await findEndedSchedule(made, atLeast, isOwn);
    if (saved) {
        refresh(atLeast);
    }
    return saved;
}

/** @typedef {(written: {reason: string}) => boolean} IsOwn */

/** @param {Attempt} made @param {string} atLeast @param {IsOwn} isOwn */
const findCommit = ({ namespace, after }, atLeast, isOwn) =>
    searchBack(
        after,
        (upTo) => send('History', 'history/-', { query: { ...HISTORY_PAGE, namespaceName: namespace, upTo, atLeast } }),
        ({ commits }) => commits.filter((commit) => isOwn(commit) && !commit.droppedKeys?.length).at(-1),
    );

/** @param {Attempt} made @param {string} atLeast @param {IsOwn} isOwn @returns {Promise<Saved | undefined>} */
async function findEndedSchedule({ namespace, after }, atLeast, isOwn) {
    const last = await searchBack(
        after,
        (upTo) => send('ScheduleHistory', 'schedule-history', { query: { ...HISTORY_PAGE, of: namespace, since: after, upTo, atLeast } }),
        ({ commits }) => commits.flatMap(({ schedules }) => schedules).find(isOwn),
    );
    return last && { isPending: true, end: last.event === 'cancelled' || last.event === 'dropped' ? last.event : undefined };
}

/**
 * Reads pages from the newest one back to that revision.
 * @template {{next?: number}} P @template T
 * @param {number} after @param {(upTo?: number) => Promise<P>} read @param {(page: P) => T | undefined} pick
 */
async function searchBack(after, read, pick) {
    /** @type {number | undefined} */
    let upTo;
    for (let pages = 0; pages < HISTORY_PAGES_MAX; pages++) {
        const page = await read(upTo);
        const own = pick(page);
        if (own || !page.next || page.next <= after) {
            return own;
        }
        upTo = page.next;
    }
    throw new Error('It has changed too often since.');
}
