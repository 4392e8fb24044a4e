// The changes that the user has not saved yet. They outlast a reload and a new login.
import { Shared } from './preact.js';
import { storageKey } from './session.js';

/**
 * @typedef {object} Change
 * @property {string} namespace
 * @property {string} key
 * @property {string | null} value null to remove the key
 * @property {string} base the position that the user saw; the namespace must not have changed since
 */

/** @type {Shared<Change[]>} */
export const draft = new Shared(JSON.parse(sessionStorage.getItem(storageKey('draft')) ?? '[]'));

/** Throws, and keeps the draft as it was, if the browser has no room for it. @param {Change[]} changes */
export function setDraft(changes) {
    sessionStorage.setItem(storageKey('draft'), JSON.stringify(changes));
    draft.set(changes);
}

/** @param {Change[]} changes */
export function addToDraft(changes) {
    const kept = draft.value.filter((old) => !changes.some((change) => change.namespace === old.namespace && change.key === old.key));
    setDraft([...kept, ...changes]);
}

/** @param {string} namespace */
export function draftOf(namespace) {
    return Object.fromEntries(draft.value.filter((change) => change.namespace === namespace).map((change) => [change.key, change.value]));
}
