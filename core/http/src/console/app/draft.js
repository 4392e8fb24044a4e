// The changes that the user has not saved yet. They outlast a reload and a new login.
import { Shared } from './preact.js';
import { storageKey } from './session.js';

/**
 * @typedef {object} Change
 * @property {string} namespace
 * @property {string} key
 * @property {string | null} value null to remove the key
 * @property {string} base the position that the user saw; the namespace must not have changed since
 * @property {string[]} [order] all keys of an edited text; such a change has the empty key
 * @property {boolean} [moves] whether that order moves keys that exist
 */

/** @type {Shared<Change[]>} */
export const draft = new Shared(JSON.parse(sessionStorage.getItem(storageKey('draft')) ?? '[]'));

/** Throws, and keeps the draft as it was, if the browser has no room for it. @param {Change[]} changes */
export function setDraft(changes) {
    sessionStorage.setItem(storageKey('draft'), JSON.stringify(changes));
    draft.set(changes);
}

/** A key that is edited again keeps its base, since the user began with the draft's value. @param {Change[]} changes */
export function addToDraft(changes) {
    const byKey = new Map(draft.value.map((old) => [JSON.stringify([old.namespace, old.key]), old]));
    for (const change of changes) {
        if (/••••••|<(hidden|sealed)(-\d+)?>/.test(change.value ?? '')) {
            throw new Error(`${change.key} has a mask in it. Write its whole value.`);
        }
        const id = JSON.stringify([change.namespace, change.key]);
        byKey.set(id, { ...change, base: byKey.get(id)?.base ?? change.base });
    }
    setDraft([...byKey.values()]);
}

/** Discards the draft and the unsaved texts, unless that user wrote them. @param {string} user empty for nobody */
export function keepOnlyWorkOf(user) {
    if (sessionStorage.getItem(storageKey('user')) !== user) {
        Object.keys(sessionStorage)
            .filter((name) => name.startsWith(storageKey('work:')))
            .forEach((name) => sessionStorage.removeItem(name));
        sessionStorage.setItem(storageKey('user'), user);
        setDraft([]);
    }
}

/** @param {string} namespace */
export function draftOf(namespace) {
    const own = draft.value.filter((change) => change.namespace === namespace && !change.order);
    return Object.fromEntries(own.map((change) => [change.key, change.value]));
}

/** @param {string} namespace */
export const orderOf = (namespace) => draft.value.find((change) => change.namespace === namespace && change.order);
