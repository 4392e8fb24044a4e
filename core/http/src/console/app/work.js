// What the user has typed, but not added to the draft or saved. It outlasts a change of the view, a reload and a new login.
import { Shared } from './preact.js';
import { draft, setDraft } from './draft.js';
import { isLeavingForLogin, owner, storageKey } from './session.js';

/** By the address of the view that shows it. @type {Shared<Record<string, {title: string, input: unknown}>>} */
export const work = new Shared(JSON.parse(sessionStorage.getItem(storageKey('work')) ?? '{}'));

/** False if the browser had no room for it. */
let isStored = true;

export const hasUnsaved = () => draft.value.length > 0 || Object.keys(work.value).length > 0;

/** A page cannot tell a reload from the closing of its tab. @param {Event} event */
const askBeforeLeaving = (event) => (!isStored || !isLeavingForLogin) && event.preventDefault();

/** Every navigation waits for such a listener, so there is one only while it has something to ask. */
const guardTab = () => (hasUnsaved() ? addEventListener : removeEventListener)('beforeunload', askBeforeLeaving);
[draft, work].forEach((unsaved) => unsaved.addEventListener('change', guardTab));
guardTab();

owner.addEventListener('change', () => {
    setWork({});
    setDraft([]);
});

/**
 * Returns the input that is kept for that view, and a function that replaces it, or without an argument discards it.
 * @template T
 * @param {string} address
 * @param {string} title what it is, for the list of unfinished work
 * @param {T} initial
 * @returns {[T, (input?: T) => void]}
 */
export function useWork(address, title, initial) {
    const kept = /** @type {T | undefined} */ (work.use()[address]?.input);
    return [kept ?? initial, (input) => (input ? setWork({ ...work.value, [address]: { title, input } }) : discardWork(address))];
}

/** @param {string} address */
export function discardWork(address) {
    setWork(Object.fromEntries(Object.entries(work.value).filter(([other]) => other !== address)));
}

/** @param {typeof work.value} all */
function setWork(all) {
    work.set(all);
    try {
        sessionStorage.setItem(storageKey('work'), JSON.stringify(all));
        isStored = true;
    } catch {
        isStored = false;
    }
}
