// When scheduled changes were made and how they ended, between the commits of a page of the history.
import { h, useRef } from '../preact.js';
import { useApi } from '../reading.js';
import { withoutMark } from '../save.js';
import { all, badge, muted, note, some, time } from '../ui.js';
import { keyName, value } from '../values.js';

const COMMITS_MAX = 20;

const CHANGES_MAX = 3;

const TONES = /** @type {const} */ ({ scheduled: 'info', applied: 'good', cancelled: 'warn', dropped: 'bad' });

/** @typedef {Api['ScheduleHistory']['commits'][number]} ScheduleCommit */

/** @typedef {ScheduleCommit['schedules'][number]} Schedule */

/**
 * Reads the schedules among the revisions of a page, and merges both. The page ends early if there are many.
 * @template {{revision: number}} C
 * @param {{commits: C[], next?: number} | undefined} page
 * @param {{ns?: string, key?: string, upTo?: string}} at
 */
export function useWithSchedules(page, { ns, key, upTo }) {
    const query = { of: ns, key, upTo, since: page?.next, last: COMMITS_MAX, pageBytes: 200_000 };
    const { data: fresh, error, reveal } = useApi('ScheduleHistory', page ? 'schedule-history' : '', { query });
    // Each new commit moves the end of the page, and the rows must not vanish until the next answer.
    const last = useRef(fresh);
    const data = (last.current = error ? undefined : (fresh ?? last.current));
    const next = Math.max(data?.next ?? 0, page?.next ?? 0);
    const commits = new Map(page?.commits.map((commit) => [commit.revision, commit]));
    const others = new Map(data?.commits.map((commit) => [commit.revision, commit]));
    const entries = [...new Set([...commits.keys(), ...others.keys()])]
        .filter((revision) => revision > next)
        .sort((a, b) => b - a)
        .map((revision) => {
            const [commit, other] = [commits.get(revision), others.get(revision)];
            // The changes of an applied schedule are those of its commit.
            const schedules = other?.schedules.filter(({ event }) => event !== 'applied' || !commit) ?? [];
            return { made: /** @type {C | ScheduleCommit} */ (commit ?? other), commit, schedules };
        });
    return {
        entries,
        reveal,
        next: next || undefined,
        isRead: Boolean(data ?? error),
        failure: error && note('warn', `The making and cancelling of schedules is left out here: ${error.message}`),
    };
}

/** @param {Schedule[]} schedules */
export const scheduleBadges = (schedules) =>
    [...new Set(schedules.map(({ event }) => event))].map((event) =>
        badge(TONES[event], event === 'scheduled' ? event : `schedule ${event}`),
    );

/**
 * @param {Schedule} schedule
 * @param {import('../values.js').Reveal} reveal
 * @param {(namespace: string) => Children} [place] shown before each key
 */
export function scheduleDetails({ event, due, author, reason, changes }, reveal, place) {
    const why = withoutMark(reason).trim();
    const sentences = {
        scheduled: ['Scheduled for ', time(due), ':'],
        applied: ['It was due at ', time(due), ', and no value differed:'],
        cancelled: ['It was cancelled before ', time(due), ', so these keys were not changed:'],
        dropped: ['It was refused when it was due at ', time(due), ', so these keys were not changed:'],
    };
    /** @param {Schedule['changes'][number]} change */
    const line = ({ namespace, key, after }) =>
        h(
            'div',
            { class: 'changes change' },
            place?.(namespace),
            keyName(key),
            '→',
            after === undefined ? muted('removed') : value(key, after, () => reveal(key, namespace)),
        );
    return all(
        h('div', null, sentences[event]),
        some(changes, CHANGES_MAX, 'key', (shown) => shown.map(line)),
        event !== 'scheduled' && muted(`${author} had scheduled it${why && `: ${why}`}`),
    );
}
