// Makes a write, and finds out what became of it if its answer is lost.
import { Problem, pause, refresh, send } from './api.js';
import { storageKey } from './session.js';

/** Where the last write of unknown outcome is stored. */
const UNKNOWN = storageKey('work:unknown');

const ATTEMPTS_MAX = 30;

/** A node waits 5 s for the cluster, so a write that is not found at once may still come. */
const ATTEMPTS_MIN = 3;

/** Returns a reason as its author typed it. @param {string} reason */
export const withoutMark = (reason) => reason.replace(/\[console \w+] ?/, '');

/** @typedef {{revision?: number, rollout?: string}} Saved */

/**
 * The reason gets a random mark, by which the write can be found. Before the same write is repeated, that mark is looked for again.
 * @param {{path: string, namespace: string, reason: string} & import('./api.js').Options} write
 * @param {(text: string) => void} report
 * @returns {Promise<Saved>}
 */
export async function save({ path, namespace, reason, ...options }, report) {
    const what = JSON.stringify([path, namespace, options.query, options.body], withoutPreview);
    const unknown = JSON.parse(sessionStorage.getItem(UNKNOWN) ?? '{}');
    const late = unknown.what === what && (await find(namespace, unknown.mark));
    sessionStorage.removeItem(UNKNOWN);
    if (late) {
        return late;
    }
    const mark = `[console ${crypto.getRandomValues(new Uint32Array(1))[0].toString(36)}]`;
    const request = { ...options, query: { ...options.query, because: `${mark} ${reason}` } };
    try {
        const answer = await send(path === 'rollouts' ? 'RolloutStarted' : 'Written', path, request);
        refresh(answer.position);
        if ('outcome' in answer && answer.outcome === 'unchanged') {
            throw new Error('Nothing was written: the values are like this already.');
        }
        return 'id' in answer ? { rollout: answer.id } : { revision: answer.revision };
    } catch (error) {
        refresh();
        if (!Problem.is(error, 'lost', 'outcome-unknown', 'internal')) {
            throw error;
        }
        report('It is unknown whether this was saved. Finding out…');
        sessionStorage.setItem(UNKNOWN, JSON.stringify({ what, mark }));
        const found = await findOut(namespace, mark);
        sessionStorage.removeItem(UNKNOWN);
        return found;
    } finally {
        report('');
    }
}

/** A repeated write has a later preview, and is still the same. @param {string} name @param {unknown} member */
const withoutPreview = (name, member) =>
    name === 'conditions' && Array.isArray(member) ? member.filter((condition) => !condition.withRollouts) : member;

/** @param {string} namespace @param {string} mark */
async function findOut(namespace, mark) {
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
        await pause(2000);
        const found = await find(namespace, mark).catch(() => undefined);
        if (found === null && attempt >= ATTEMPTS_MIN) {
            throw new Error('It has not been saved so far. Nothing is lost here, so you can try again.');
        } else if (found) {
            return found;
        }
    }
    throw new Error('It is still unknown whether this was saved. When a node answers, try again: it is looked for first.');
}

/** @param {string} namespaceName @param {string} mark @returns {Promise<Saved | null>} */
async function find(namespaceName, mark) {
    refresh((await send('Head', 'head', { query: { sync: true, history: true } })).position);
    /** @param {{reason: string}} made */
    const isOwn = (made) => made.reason.includes(mark);
    const rollout = (await send('Rollouts', 'rollouts')).rollouts.find(isOwn);
    const pending = (await send('PendingList', 'pending')).pending.find(isOwn);
    const made = rollout ?? pending ?? (await send('History', 'history/-', { query: { namespaceName, last: 100 } })).commits.find(isOwn);
    return made ? { revision: made.revision, rollout: rollout?.id } : null;
}
