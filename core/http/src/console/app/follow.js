// The one wait by which all views follow changes. It also notices a node that has gone silent.
import { refresh, send } from './api.js';
import { connection, missed, setConnection } from './contact.js';
import { Problem } from './problem.js';

/** A frozen node keeps its connections open, so only a short wait tells it from a quiet one. */
const WAIT_SECONDS = 5;
const LATE_SECONDS = 5;

const PAUSE_MILLIS = 1000;

/** Waits for changes until the signal ends it. A hidden tab does not, since all tabs share six connections. @param {AbortSignal} signal */
export async function follow(signal) {
    let after;
    while (!signal.aborted) {
        after = document.hidden ? after : await nextChange(after);
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS));
    }
}

/** @param {string | undefined} after @returns {Promise<string | undefined>} */
async function nextChange(after) {
    const seconds = missed.value.length > 0 || connection.value !== 'ready' ? 0 : WAIT_SECONDS;
    try {
        const { position, changed } = await send('Activity', 'activity', {
            query: { after, wait: `${seconds}s` },
            answerMaxMillis: 1000 * (seconds + LATE_SECONDS),
        });
        if (changed || missed.value.length > 0) {
            refresh();
        }
        return position;
    } catch (error) {
        setConnection(Problem.is(error, 'lost') ? 'lost' : 'refusing');
        return undefined;
    }
}
