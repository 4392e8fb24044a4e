// Whether what the page shows is up to date, and if not, when it last was.
import { Shared } from './preact.js';

/** The node's `Confab-Connection`; `lost` if it does not answer, and `refusing` if it does not tell of changes. */
export const connection = new Shared('ready');

/** When a node that was ready last answered. @type {string | undefined} */
export let currentAt;

/** The readings whose last request failed for now, each with the time of the old answer that it shows, if any. */
export const missed = new Shared(/** @type {{answeredAt?: string}[]} */ ([]));

/** @param {string} state */
export function setConnection(state) {
    currentAt = state === 'ready' ? new Date().toISOString() : currentAt;
    connection.set(state);
}

/** @param {{answeredAt?: string}} reading @param {boolean} hasMissed */
export function setMissed(reading, hasMissed) {
    if (hasMissed !== missed.value.includes(reading)) {
        missed.set(hasMissed ? [...missed.value, reading] : missed.value.filter((other) => other !== reading));
    }
}
