// The changes that the user has not saved yet. They outlast a reload and a new login.
import { Shared } from './preact.js';
import { isInList, itemsOf, replacedList } from './lists.js';
import { areEqual, haveSameOrder, keepsTheirs } from './merge.js';
import { storageKey } from './session.js';

/**
 * @typedef {object} Change
 * @property {string} namespace
 * @property {string} key
 * @property {string | null} value null to remove the key
 * @property {string} base the position that the user saw; the namespace must not have changed since
 * @property {string} [mask] shown in the place of a secret that the user has not seen
 * @property {string[]} [order] all keys of an edited text; such a change has the empty key
 * @property {boolean} [moves] whether that order moves keys that exist
 * @property {Record<string, string>} [undoes] by key, who has made a change after the user began that this one overwrites
 * @property {string} [shiftedBy] who has changed the list after the user began, if this writes only a part of it
 * @property {Collision} [collision] on an order, or on the first change of a list
 * @property {boolean} [isUnmerged] whether a list or an order could not be merged, since the history lacks its base
 */

/**
 * @typedef {object} Collision the draft has the user's version until they take the other
 * @property {({authors: string[]} & import('./merge.js').Versions)[]} causes one for each comparison that found any, with a list's items then
 * @property {Change[]} theirs the list or order with their version of what collides
 * @property {boolean} [isStored] whether that has no change of the user left
 * @property {boolean} [isKept] whether the user has chosen their own version
 */

/** @type {Shared<Change[]>} */
export const draft = new Shared(JSON.parse(sessionStorage.getItem(storageKey('draft')) ?? '[]'));

/** Throws, and keeps the draft as it was, if the browser has no room for it. @param {Change[]} changes */
export function setDraft(changes) {
    sessionStorage.setItem(storageKey('draft'), JSON.stringify(changes));
    draft.set(changes);
}

/** @param {Change[]} changes */
export const removeFromDraft = (changes) => setDraft(draft.value.filter((change) => !changes.includes(change)));

/** @param {string} text */
export const hasMask = (text) => /••••••|<(hidden|sealed)(-\d+)?>/.test(text);

/**
 * Asks before it replaces a change that the user did not begin with, and throws if they decline.
 * @param {{namespace: string, base: string, seen?: Change[]}} origin with the part of the draft that the user began with
 * @param {Omit<Change, 'namespace' | 'base'>[]} changes
 */
export function addToDraft({ namespace, base, seen = [] }, changes) {
    const masked = changes.find(({ value, mask }) => !mask && hasMask(value ?? ''));
    if (masked) {
        throw new Error(`${masked.key} has a mask in it. Write its whole value.`);
    }
    const replaced = new Set(draftOf(namespace).filter(replacedBy(changes)));
    const known = new Set([seen, changes].flatMap((list) => [...unitsOf(list), ...list.map((change) => [change])]).map(contentOf));
    const [lost] = unitsOf([...replaced]).find((unit) => !known.has(contentOf(unit))) ?? [];
    if (lost && !confirm(`Your draft has another change of ${replacedList(lost) ?? (lost.key || 'the order')}. Replace it?`)) {
        throw new Error('The draft stays as it was.');
    }
    const [begun, earlier] = [seen, [...replaced]].map((list) => new Map(list.map((change) => [change.key, change])));
    const added = unitsOf(changes).flatMap((unit) => {
        // What is edited again keeps the base that it had when the user began. The draft may have a newer one by now.
        const origin = begun.get(unit[0].key) ?? (replacedList(unit[0]) ? seen.find(replacedBy(unit)) : undefined);
        return unit.map((change, i) => {
            const { undoes, isUnmerged } = earlier.get(change.key) ?? {};
            // Their version is valid only at the base that it was merged for.
            const collision = i === 0 ? origin?.collision : undefined;
            return { ...change, namespace, base: origin?.base ?? base, undoes, isUnmerged, collision };
        });
    });
    setDraft([...draft.value.filter((old) => !replaced.has(old)), ...added]);
}

/** @param {Omit<Change, 'namespace' | 'base'>[]} unit */
const contentOf = (unit) => String(unit.map(({ key, value, order }) => JSON.stringify([key, value, order])).sort());

/** Returns a test for the keys that those changes write, with all of their lists. @param {{key: string, value: string | null}[]} changes */
export function replacedBy(changes) {
    const keys = new Set(changes.map(({ key }) => key));
    const lists = changes.flatMap((change) => replacedList(change) ?? []);
    return (/** @type {{key: string}} */ { key }) => keys.has(key) || lists.some((list) => isInList(list, key));
}

/** Returns each item as a text, which is equal only for equal items. @param {string} list @param {{key: string, value: string | null}[]} values */
export const itemTexts = (list, values) =>
    itemsOf(
        list,
        values.filter(({ value }) => value !== null),
    ).map((fields) => JSON.stringify([fields[0].index < 0, fields.map(({ rest, value }) => [rest, value]).sort()]));

/** Returns the changes of others that a list or an order undoes, as the user has edited it by now. @param {Change[]} unit */
export function undoneBy(unit) {
    const [{ order, collision }] = unit;
    if (!collision) {
        return [];
    } else if (order) {
        return haveSameOrder(order, collision.theirs[0].order ?? []) ? [] : collision.causes;
    }
    const list = replacedList(unit[0]) ?? '';
    const mine = itemTexts(list, unit);
    const causes = areEqual(mine, itemTexts(list, collision.theirs)) ? [] : collision.causes;
    return causes.filter((cause) => areEqual(mine, cause.mine) || !keepsTheirs({ ...cause, mine }));
}

/** @param {string} namespace */
export const draftOf = (namespace) => draft.value.filter((change) => change.namespace === namespace);

/** @param {Change[]} changes */
export const namespacesOf = (changes) => [...new Set(changes.map((change) => change.namespace))];

/** @param {Change[]} changes */
export const valuesOf = (changes) => Object.fromEntries(changes.filter(({ order }) => !order).map(({ key, value }) => [key, value]));

/**
 * Groups the changes that can be taken out only together: a list begins with its `name[..]`.
 * @template {{namespace?: string, key: string, value: string | null}} T @param {T[]} changes
 */
export function unitsOf(changes) {
    const rest = new Set(changes);
    const lists = changes
        .filter((whole) => replacedList(whole) && rest.delete(whole))
        .map((whole) => {
            const isItem = replacedBy([whole]);
            return [whole, ...changes.filter((item) => item.namespace === whole.namespace && isItem(item) && rest.delete(item))];
        });
    return [...lists, ...[...rest].map((change) => [change])];
}

/** How many changes the next save takes, if the user saves a large draft in parts. */
export const partSize = new Shared(Infinity);

/** Returns at most that many changes, with each list whole. @param {Change[]} list @param {number} size */
export function firstPart(list, size) {
    let room = size;
    return list.length <= size ? list : unitsOf(list).flatMap((unit) => ((room -= unit.length) >= 0 ? unit : []));
}

/** Returns the draft, or the part of it that is being reviewed. */
export function draftToSave() {
    const part = firstPart(draft.value, partSize.value);
    return part.length > 0 ? part : draft.value;
}
