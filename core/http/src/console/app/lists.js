// Lists, which go into the draft whole: a write that removes the key `hosts[..]` removes all items that it does not set.
import { send } from './api.js';

/** @typedef {{key: string, value: string, mask?: string}} Value with `mask` in the place of a secret that the user has not seen */

/** Other spellings of a name count too. @param {string} name */
export const loosely = (name) => name.toLowerCase().replace(/[-_]/g, '');

/** @param {string} list @param {string} key */
export const isInList = (list, key) =>
    loosely(key).startsWith(loosely(list)) && /^($|\[(\d+|\.\.)]|\.\d+($|[.[]))/.test(loosely(key).slice(loosely(list).length));

/** @param {string[] | undefined} lists @param {string} key */
export const listOf = (lists, key) => lists?.find((list) => isInList(list, key));

/** Returns the name of the list that a change replaces, if any. @param {{key: string, value: string | null}} change */
export const replacedList = ({ key, value }) => (value === null && key.endsWith('[..]') ? key.slice(0, -'[..]'.length) : undefined);

/** Returns the changes that give a list exactly those values. @param {string} list @param {Value[]} values */
export const wholeList = (list, values) => [{ key: `${list}[..]`, value: null }, ...values];

/** @param {string} text */
const numbers = (text) => [...text.matchAll(/\[(\d+)]|\.(\d+)(?=$|[.[])/g)];

/** Returns `[1].port` of `routes[1].port`, however the key spells the list's name. @param {string} list @param {string} key */
export const afterName = (list, key) => key.slice(numbers(key)[numbers(list).length]?.index ?? key.length);

/** Splits `routes[1].port` into 1 and `.port`. The list as one text has the index -1. @param {string} list @param {string} key */
function placeOf(list, key) {
    const own = numbers(key)[numbers(list).length];
    return own ? { index: Number(own[1] ?? own[2]), rest: key.slice(own.index + own[0].length) } : { index: -1, rest: '' };
}

/** Returns the items in their order, each with its fields. @template {{key: string}} T @param {string} list @param {T[]} fields */
export function itemsOf(list, fields) {
    /** @type {Map<number, (T & {index: number, rest: string})[]>} */
    const items = new Map();
    for (const field of fields) {
        const place = placeOf(list, field.key);
        items.set(place.index, [...(items.get(place.index) ?? []), { ...field, ...place }]);
    }
    return [...items.values()].sort(([a], [b]) => a.index - b.index);
}

/** Reads secrets too, since a list is written whole. @param {string} namespaceName @param {string} name @returns {Promise<Value[]>} */
export async function readList(namespaceName, name) {
    const [stored, shown] = await Promise.all(
        [false, true].map((masked) => send('StoredList', 'lists/-', { query: { namespaceName, name, masked } })),
    );
    return Object.entries(stored.values).map(([key, value]) => ({
        key,
        value,
        mask: shown.values[key] === value ? undefined : (shown.values[key] ?? '<hidden>'),
    }));
}
