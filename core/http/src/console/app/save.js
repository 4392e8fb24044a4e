// Makes a write. If its answer is lost, it waits for what `attempt.js` finds out.
import { refresh, send } from './api.js';
import { attempt, describe, isAttended, isUndecided, look, nounOf, originOfSave, settle } from './attempt.js';
import { Problem } from './problem.js';

/** Returns a reason as its author typed it. @param {string} reason */
export const withoutMark = (reason) => reason.replace(/\[console \w+] ?/, '');

/** @typedef {import('./attempt.js').Saved} Saved */
/** @typedef {import('./attempt.js').Attempt} Attempt */

/**
 * The reason gets a random mark, by which the write can be found. An earlier write of unknown outcome is looked for first.
 * If the outcome is unknown and the user leaves the view, this fails, and the frame tells them the rest.
 * @param {{path: string, namespace: string, reason: string, proposal?: Attempt['proposal']} & import('./api.js').Options} write
 * @param {(text: string) => void} report
 * @returns {Promise<Saved>}
 */
export async function save({ path, namespace, reason, proposal, ...options }, report) {
    const what = JSON.stringify([path, namespace, options.query, options.body], withoutPreview);
    const page = location.hash;
    const origin = originOfSave();
    const late = await lateSave();
    if (late?.saved && late.what === what) {
        return late.saved;
    } else if (late && late.origin.units.length > 0 && origin.units.length > 0) {
        throw new Error(`Your earlier ${nounOf(late)} was stored after all. Check what is left of your draft, and try again.`);
    }
    const { revision: after } = await send('Head', 'head');
    if (attempt.value?.state === 'sending') {
        throw new Error(`Your earlier ${nounOf(attempt.value)} has no answer yet. Try again in a moment.`);
    }
    // A repetition has the same mark, since either may be the one that commits.
    const repeated = isUndecided(attempt.value) && attempt.value.what === what ? attempt.value : null;
    const mark = repeated?.mark ?? `[console ${crypto.getRandomValues(new Uint32Array(1))[0].toString(36)}]`;
    /** @type {Attempt} */
    const made = { state: 'sending', what, mark, namespace, proposal, after: repeated?.after ?? after, origin, misses: 0 };
    isAttended.set(location.hash === page);
    attempt.set(made);
    try {
        const saved = await write(path, { ...options, query: { ...options.query, because: `${mark} ${reason}` } });
        isAttended.value ? attempt.set(null) : settle(made, saved);
        return saved;
    } catch (error) {
        refresh();
        if (Problem.isOutcomeUnknown(error)) {
            attempt.set({ ...made, state: 'unknown' });
            return outcome(report);
        }
        const why = /** @type {Error} */ (error).message;
        attempt.set(repeated ? { ...repeated, misses: 0 } : isAttended.value ? null : { ...made, state: 'failed', why });
        throw error;
    }
}

/** A repeated write has a later preview, and is still the same. @param {string} name @param {unknown} member */
const withoutPreview = (name, member) =>
    name === 'conditions' && Array.isArray(member) ? member.filter((condition) => !condition.withRollouts) : member;

/** Returns the earlier attempt if it went through, and the user may not have seen that. Throws if no node can tell. */
async function lateSave() {
    const earlier = attempt.value;
    const wasUndecided = isUndecided(earlier);
    const problem = wasUndecided && (await look(earlier));
    if (problem) {
        throw problem;
    }
    return attempt.value?.state === 'saved' && (wasUndecided || isAttended.value) ? attempt.value : null;
}

/** @param {string} path @param {import('./api.js').Options} request @returns {Promise<Saved>} */
async function write(path, request) {
    const answer = await send(path === 'rollouts' ? 'RolloutStarted' : 'Written', path, request);
    refresh(answer.position);
    if ('outcome' in answer && answer.outcome === 'unchanged') {
        throw new Error('Nothing was written: the values are like this already.');
    }
    return 'id' in answer ? { rollout: answer.id } : { revision: answer.revision };
}

/** @param {(text: string) => void} report */
async function outcome(report) {
    while (attempt.value?.state === 'unknown' && isAttended.value) {
        report(describe(attempt.value));
        await nextChange([attempt, isAttended]);
    }
    report('');
    if (attempt.value?.saved) {
        return attempt.value.saved;
    }
    throw new Error(attempt.value ? describe(attempt.value) : 'It is unknown whether this was stored.');
}

/** @param {EventTarget[]} values */
async function nextChange(values) {
    const listening = new AbortController();
    await new Promise((resolve) => values.forEach((value) => value.addEventListener('change', resolve, { signal: listening.signal })));
    listening.abort();
}
