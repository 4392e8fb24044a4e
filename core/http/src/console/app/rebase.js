// Brings the draft up to date after a conflict, so that it changes only what its author changed.
import { refresh, send } from './api.js';
import { Problem } from './problem.js';
import { draft, replacedBy, setDraft, unitsOf } from './draft.js';
import { isInList, itemsOf, readList, replacedList, wholeList } from './lists.js';
import { mergeItems, mergeOrders } from './merge.js';
import { readOrder } from './order.js';
import { withPlaces } from './places.js';
import { isSealed } from './values.js';

/** The author of an older commit is called "somebody". */
const COMMITS_MAX = 100;

/** @typedef {import('./draft.js').Change} Change */
/** @typedef {import('./lists.js').Value} Value */

/**
 * @typedef {object} Past what has happened to a namespace since a base
 * @property {Api['Difference']} back from now to the base, with masks
 * @property {() => Promise<Api['Difference']>} unmasked
 * @property {(keys: string[]) => Record<string, string>} authors who has last changed each of those keys; the empty one is the order
 */

export async function rebaseDraft() {
    const list = draft.value;
    const { position, revision } = await send('Head', 'head', { query: { sync: true } });
    refresh(position);
    /** @type {Map<string, Past | undefined>} */
    const pasts = new Map();
    /** @type {Change[]} */
    const rebased = [];
    // An order comes last, since it has to name the items of merged lists.
    for (const unit of unitsOf(list).sort(([a], [b]) => Number(Boolean(a.order)) - Number(Boolean(b.order)))) {
        const [{ namespace, base, order, undoes }] = unit;
        if (!pasts.has(base + namespace)) {
            pasts.set(base + namespace, await readPast(namespace, base, revision));
        }
        const past = pasts.get(base + namespace);
        const name = replacedList(unit[0]);
        const [first, ...rest] = !past
            ? [{ ...unit[0], isUnmerged: Boolean(name || order) }, ...unit.slice(1)]
            : order
              ? [await mergedOrder(unit[0], past, rebased)]
              : name
                ? await mergedList(name, unit, past)
                : [{ ...unit[0], undoes: past.authors(past.back.changes.filter(replacedBy(unit)).map(({ key }) => key)) }];
        const marked = { ...unit[0], ...first, undoes: { ...undoes, ...first.undoes } };
        rebased.push(...[marked, ...rest].map((change) => ({ ...change, base: position })));
    }
    if (draft.value !== list) {
        throw new Error('You have changed the draft meanwhile. Compare it again.');
    }
    setDraft(rebased);
}

/**
 * Returns nothing if the history does not have the base.
 * @param {string} namespaceName @param {string} base @param {number} now @returns {Promise<Past | undefined>}
 */
async function readPast(namespaceName, base, now) {
    const then = await send('Head', 'head', { query: { at: base } }).catch((error) =>
        Problem.is(error, 'other-epoch') ? undefined : Promise.reject(error),
    );
    if (!then) {
        return undefined;
    }
    const { revision } = then;
    /** @param {boolean} masked */
    const read = (masked) => send('Difference', 'differences/-', { query: { namespaceName, from: now, to: revision, masked } });
    const back = await read(true).catch((error) => (Problem.is(error, 'history-gone') ? undefined : Promise.reject(error)));
    const { commits } = await send('History', 'history/-', { query: { namespaceName, last: COMMITS_MAX, upTo: now } });
    const newer = commits.filter((commit) => commit.revision > revision).reverse();
    const authors = new Map(
        newer.flatMap(({ author, changes, moves }) =>
            [...changes, ...(moves?.length ? [{ key: '' }] : [])].map(({ key }) => [key, author]),
        ),
    );
    return (
        back && {
            back,
            unmasked: () => read(false),
            authors: (keys) => Object.fromEntries(keys.map((key) => [key, authors.get(key) ?? 'somebody'])),
        }
    );
}

/** @param {string} name @param {Change[]} unit @param {Past} past @returns {Promise<Change[]>} */
async function mergedList(name, unit, past) {
    const [{ namespace, base }] = unit;
    const changed = past.back.changes.map(({ key }) => key).filter((key) => isInList(name, key));
    if (changed.length === 0) {
        return unit;
    }
    const theirs = await readList(namespace, name);
    const restored = (await past.unmasked()).changes.filter(({ key }) => isInList(name, key));
    const original = [
        ...theirs.filter(({ key }) => !changed.includes(key)),
        ...restored.flatMap(({ key, after }) => (after === undefined ? [] : [{ key, value: after }])),
    ];
    const mine = unit.flatMap(({ key, value, mask }) => (value === null ? [] : [{ key, value, mask }]));
    const merged = mergeValues(name, original, mine, theirs);
    const [whole, ...values] = wholeList(name, merged?.values ?? mine).map((change) => ({ ...change, namespace, base }));
    return [{ ...whole, undoes: merged && !merged.collides ? {} : past.authors(changed) }, ...values];
}

/** Returns nothing if a list is one text, or a sealed value would have to move. @param {string} name @param {Value[][]} sides */
function mergeValues(name, ...sides) {
    const numbered = sides.map((values) => itemsOf(name, values));
    if (numbered.some((items) => items[0]?.[0].index < 0)) {
        return undefined;
    }
    const [base, mine, theirs] = numbered.map((items) =>
        items.map((fields) => Object.fromEntries(fields.map(({ rest, value }) => [rest, value]))),
    );
    const { items, collides } = mergeItems(base, mine, theirs);
    const secrets = new Map(numbered.flat(2).flatMap((field) => (field.mask ? [[`${field.rest}\n${field.value}`, field]] : [])));
    let movesSealed = false;
    const values = items.flatMap((item, i) =>
        Object.entries(item).map(([rest, value]) => {
            const { mask, index } = secrets.get(`${rest}\n${value}`) ?? {};
            movesSealed ||= isSealed(mask ?? '') && index !== i;
            return { key: `${name}[${i}]${rest}`, value, mask };
        }),
    );
    // Both may have removed what the other left. An empty list is an empty text, as in files.
    const isEmptied = values.length === 0 && mine.length > 0 && theirs.length > 0;
    return movesSealed ? undefined : { values: isEmptied ? [{ key: name, value: '' }] : values, collides };
}

/** @param {Change} change @param {Past} past @param {Change[]} values the rest of the draft @returns {Promise<Change>} */
async function mergedOrder(change, { back, authors }, values) {
    const theirs = (await readOrder(change.namespace)).keysInOrder;
    const { order, collides } = mergeOrders(earlierOrder(theirs, back), change.order ?? [], theirs);
    const own = values.filter(({ namespace }) => namespace === change.namespace);
    const written = new Set(own.flatMap(({ key, value }) => (value === null ? [] : [key])));
    const [present, isReplaced] = [new Set(theirs), replacedBy(own)];
    const remaining = order.filter((key) => written.has(key) || (present.has(key) && !isReplaced({ key })));
    const placed = new Set(remaining);
    const kept = theirs.filter((key) => placed.has(key));
    return {
        ...change,
        order: withPlaces(remaining, [...written], (key) => !placed.has(key)),
        moves: remaining.filter((key) => present.has(key)).some((key, i) => key !== kept[i]),
        undoes: collides ? authors(['']) : {},
    };
}

/** @param {string[]} keys in their present order @param {Api['Difference']} back */
function earlierOrder(keys, { changes, moves = [] }) {
    const gone = new Set([
        ...changes.flatMap(({ key, after }) => (after === undefined ? [key] : [])),
        ...moves.flatMap(({ keys }) => keys),
    ]);
    const order = keys.filter((key) => !gone.has(key));
    for (const { keys: moved, follows = '' } of moves) {
        order.splice(order.indexOf(follows) + 1, 0, ...moved);
    }
    return order;
}
