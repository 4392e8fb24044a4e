// Brings the draft up to date after a conflict, so that it changes only what its author changed.
import { refresh, send } from './api.js';
import { Problem } from './problem.js';
import { draft, itemTexts, replacedBy, setDraft, undoneBy, unitsOf } from './draft.js';
import { afterName, isInList, itemsOf, readList, replacedList, wholeList } from './lists.js';
import { areEqual, haveSameOrder, mergeItems, mergeOrders } from './merge.js';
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
 * @property {(isMeant: (key: string) => boolean) => string[]} authors who has changed those keys, the latest first; the empty one is the order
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
        const [{ namespace, base, order }] = unit;
        if (!pasts.has(base + namespace)) {
            pasts.set(base + namespace, await readPast(namespace, base, revision));
        }
        const past = pasts.get(base + namespace);
        const name = replacedList(unit[0]);
        const merged = !past
            ? [{ ...unit[0], isUnmerged: Boolean(name || order), collision: undefined }, ...unit.slice(1)]
            : order
              ? [await mergedOrder(unit[0], past, rebased)]
              : name
                ? await mergedList(name, unit, past)
                : [mergedKey(unit[0], past)];
        const outer = /^(.*?)\[\d+]/.exec(unit[0].key)?.[1];
        if (outer && past?.back.changes.some(({ key }) => isInList(outer, key))) {
            merged[0] = { ...merged[0], shiftedBy: past.authors((key) => isInList(outer, key))[0] };
        }
        rebased.push(...merged.map((change) => ({ ...change, base: position })));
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
    const newer = commits.filter((commit) => commit.revision > revision);
    /** @type {Past['authors']} */
    function authors(isMeant) {
        const found = newer.filter(({ changes, moves }) => changes.some(({ key }) => isMeant(key)) || (moves?.length && isMeant('')));
        return found.length > 0 ? found.map(({ author }) => author) : ['somebody'];
    }
    return back && { back, unmasked: () => read(false), authors };
}

/** @param {Change} change @param {Past} past @returns {Change} */
const mergedKey = (change, { back, authors }) =>
    back.changes.some(({ key }) => key === change.key)
        ? { ...change, undoes: { [change.key]: authors((key) => key === change.key)[0] } }
        : change;

/** @param {string} name @param {Change[]} unit @param {Past} past @returns {Promise<Change[]>} */
async function mergedList(name, unit, past) {
    const [{ namespace, base, collision: earlier }] = unit;
    const changed = past.back.changes.map(({ key }) => key).filter((key) => isInList(name, key));
    if (changed.length === 0) {
        return unit;
    }
    const stored = await readList(namespace, name);
    const restored = (await past.unmasked()).changes.filter(({ key }) => isInList(name, key));
    const original = [
        ...stored.filter(({ key }) => !changed.includes(key)),
        ...restored.flatMap(({ key, after }) => (after === undefined ? [] : [{ key, value: after }])),
    ];
    const [oldName, newName = name] = [original, stored].map(([first]) =>
        first?.key.slice(0, -afterName(name, first.key).length || undefined),
    );
    const spelled = oldName === name ? newName : name;
    /** @param {Change[]} changes */
    function merge(changes) {
        const values = changes.flatMap(({ key, value, mask }) => (value === null ? [] : [{ key, value, mask }]));
        return mergeValues(spelled, [original, values, stored]);
    }
    /** @param {Value[]} values */
    const asChanges = (values) => wholeList(spelled, values).map((change) => ({ ...change, namespace, base }));
    const merged = merge(unit);
    const [before, mine, theirs] = merged.map((values) => itemTexts(name, values));
    // What the draft undid before, it still undoes. The other version of that gets the new changes too.
    const causes = undoneBy(unit);
    const other = earlier && causes.length > 0 ? merge(earlier.theirs)[2] : merged[2];
    const found = areEqual(mine, theirs) ? [] : [{ authors: past.authors((key) => isInList(name, key)), base: before, mine, theirs }];
    const collision = {
        causes: [...causes, ...found],
        theirs: asChanges(other),
        isStored: areEqual(itemTexts(name, other), itemTexts(name, stored)),
        isKept: earlier?.isKept && found.length === 0,
    };
    const [whole, ...values] = asChanges(merged[1]);
    return [{ ...unit[0], ...whole, collision: collision.causes.length > 0 ? collision : undefined }, ...values];
}

/** As `mergeItems`. All collides if a list is one text, or a sealed value would have to move. @param {string} name @param {Value[][]} sides base, mine and theirs */
function mergeValues(name, sides) {
    const [base, mine, theirs] = sides.map((values) => itemTexts(name, values));
    const items = sides.flatMap((values) => itemsOf(name, values));
    const byText = new Map([...base, ...mine, ...theirs].map((text, i) => [text, items[i]]));
    const secrets = new Map(items.flat().flatMap((field) => (field.mask ? [[`${field.rest}\n${field.value}`, field]] : [])));
    const merged = mergeItems({ base, mine, theirs });
    let isImpossible = false;
    const versions = [merged.base, merged.mine, merged.theirs].map((texts) => {
        const values = texts.flatMap((text, i) =>
            (byText.get(text) ?? []).map(({ index, rest, value }) => {
                const secret = secrets.get(`${rest}\n${value}`);
                isImpossible ||= index < 0 ? texts.length > 1 : isSealed(secret?.mask ?? '') && secret?.index !== i;
                return { key: index < 0 ? name : `${name}[${i}]${rest}`, value, mask: secret?.mask };
            }),
        );
        // Both may have removed what the other left. An empty list is an empty text, as in files.
        return values.length === 0 && sides.every((side) => side.length > 0) ? [{ key: name, value: '' }] : values;
    });
    return isImpossible ? sides : versions;
}

/** @param {Change} change @param {Past} past @param {Change[]} values the rest of the draft @returns {Promise<Change>} */
async function mergedOrder(change, { back, authors }, values) {
    const theirs = (await readOrder(change.namespace)).keysInOrder;
    const base = earlierOrder(theirs, back);
    // Both versions of a list get their places.
    const own = values
        .filter(({ namespace }) => namespace === change.namespace)
        .flatMap((each) => [each, ...(each.collision?.theirs ?? [])]);
    const written = new Set(own.flatMap(({ key, value }) => (value === null ? [] : [key])));
    const [old, present, isReplaced] = [new Set(base), new Set(theirs), replacedBy(own)];
    // A new item has no place of its own: it follows its list, and the merge may have given it another index.
    const lists = own
        .flatMap((each) => replacedList(each) ?? [])
        .filter((list) => base.some((key) => isInList(list, key) && written.has(key)));
    /** @param {Change} drafted */
    const merge = ({ order = [] }) =>
        mergeOrders({ base, mine: order.filter((key) => old.has(key) || !lists.some((list) => isInList(list, key))), theirs });
    /** @param {string[]} keys */
    function asChange(keys) {
        const placed = new Set(keys.filter((key) => written.has(key) || (present.has(key) && !isReplaced({ key }))));
        const order = withPlaces([...placed], inItemOrder([...written], [...placed]), (key) => !placed.has(key));
        return { ...change, order, moves: !haveSameOrder([...placed], theirs), collision: undefined };
    }
    const [merged, causes] = [merge(change), undoneBy([change])];
    const other = change.collision && causes.length > 0 ? merge(change.collision.theirs[0]) : merged;
    const found = merged.mine === merged.theirs ? [] : [{ authors: authors((key) => !old.has(key)), base: [], mine: [], theirs: [] }];
    const isKept = change.collision?.isKept && found.length === 0;
    const collision = { causes: [...causes, ...found], theirs: [asChange(other.theirs)], isKept };
    return { ...asChange(merged.mine), collision: collision.causes.length > 0 ? collision : undefined };
}

/** A list is read with its fields sorted, but a new item must follow the last stored field of the one before. @param {string[]} keys @param {string[]} order */
function inItemOrder(keys, order) {
    const ranks = new Map(order.map((key, i) => [key, i]));
    /** A key without a place stays behind its neighbour. @type {Map<string, {key: string, rank: number}[]>} */
    const items = new Map();
    for (const key of keys) {
        const name = /^.*?\[\d+]/.exec(key)?.[0] ?? key;
        const fields = items.get(name) ?? [];
        items.set(name, [...fields, { key, rank: ranks.get(key) ?? fields.at(-1)?.rank ?? -1 }]);
    }
    return [...items.values()].flatMap((fields) => fields.sort((a, b) => a.rank - b.rank).map(({ key }) => key));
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
