// Three-way merges of a list and of an order: `mine` and `theirs` were both made from `base`. If they collide, mine wins.
import { withPlaces } from './places.js';

/** Beyond these a merge gives up, since it blocks the page. */
const EFFORT_MAX = { maxEditLength: 2000 };
const REORDERED_KEYS_MAX = 5000;

/** @typedef {Record<string, string>} Item the values of its fields; a plain item has one, with the empty name */

/** @typedef {{from: number, to: number, items: Item[]}} Edit replaces that range of the base */

/** @param {Item} item */
const idOf = (item) => JSON.stringify(Object.entries(item).sort());

/** @param {Item[]} items @param {Item} item */
const has = (items, item) => items.some((other) => idOf(other) === idOf(item));

/** @param {Item[]} items @param {Item[]} others */
const areEqual = (items, others) => String(items.map(idOf)) === String(others.map(idOf));

/** Returns a function that tells how often an item occurs. @param {Item[]} items */
function counter(items) {
    /** @type {Map<string, number>} */
    const counts = new Map();
    items.map(idOf).forEach((id) => counts.set(id, (counts.get(id) ?? 0) + 1));
    return (/** @type {Item} */ item) => counts.get(idOf(item)) ?? 0;
}

/** @param {Edit} edit */
const isInPlace = ({ from, to, items }) => to === from + 1 && items.length === 1;

/** @param {Item[]} base @param {Item[]} mine @param {Item[]} theirs @returns {{items: Item[], collides: boolean}} */
export function mergeItems(base, mine, theirs) {
    if (areEqual(base, theirs) || areEqual(mine, theirs)) {
        return { items: mine, collides: false };
    } else if (areEqual(base, mine)) {
        return { items: theirs, collides: false };
    }
    const [own, other] = [editsOf(base, mine), editsOf(base, theirs)];
    // A list that one side has made or removed whole has no parts to merge.
    if (!own || !other || [base, mine, theirs].some((items) => items.length === 0)) {
        return { items: mine, collides: true };
    }
    let collides = false;
    const [inBase, inMine, inTheirs] = [base, mine, theirs].map(counter);
    /** A swap looks like two changes in place, but its items are other ones. @param {Edit} edit @param {typeof inBase} inSide */
    const isOfFields = (edit, inSide) =>
        isInPlace(edit) && inBase(edit.items[0]) === 0 && inSide(base[edit.from]) < inBase(base[edit.from]);
    /** @param {Edit[]} edits */
    const replaced = (edits) => new Set(edits.flatMap(({ from, to }) => base.slice(from, to)));
    const touched = replaced(own);
    const contested = [...replaced(other)].filter((item) => touched.has(item));
    const kept = other.flatMap((edit) => {
        const rivals = own.filter(({ from, to }) => Math.max(from, edit.from) < Math.min(to, edit.to));
        if (rivals.length === 0) {
            // An item that they moved and I touched, or that we both added here, must not come twice.
            const added = isInPlace(edit) ? [] : own.filter(({ from, to }) => from <= edit.to && edit.from <= to);
            const twice = [...contested, ...added.flatMap(({ items }) => items)];
            collides ||= edit.items.some((item) => has(contested, item));
            return [{ ...edit, items: edit.items.filter((item) => !has(twice, item)) }];
        }
        const [rival] = rivals;
        if (isOfFields(edit, inTheirs) && isOfFields(rival, inMine)) {
            const merged = mergeFields(base[edit.from], rival.items[0], edit.items[0]);
            rival.items = [merged.item];
            collides ||= merged.collides;
        } else {
            const isSame = rival.from === edit.from && rival.to === edit.to && areEqual(rival.items, edit.items);
            collides ||= !isSame || base.slice(edit.from, edit.to).some((item) => has(mine, item) && !has(theirs, item));
        }
        return [];
    });
    const items = applied(base, [...kept, ...own]);
    // A move is a removal and an insertion. If a collision has dropped only one of them, an item is lost or doubled.
    const inMerged = counter(items);
    const isTorn = base.some((item) => {
        const [my, their, merged] = [inMine(item), inTheirs(item), inMerged(item)];
        return inBase(item) === 1 && my <= 1 && their <= 1 && (merged > 1 || merged < Math.min(my, their));
    });
    return isTorn ? { items: mine, collides: true } : { items, collides };
}

/** Returns one edit for each item that is removed, or changed in its place. @param {Item[]} base @param {Item[]} side */
function editsOf(base, side) {
    const [before, after] = [base.map(idOf), side.map(idOf)];
    // Among equal items, a difference could otherwise take a change in one place for an insertion and a removal at the end.
    while (before.length > 0 && before.at(-1) === after.at(-1)) {
        before.pop();
        after.pop();
    }
    const parts = window.Diff.diffArrays(before, after, EFFORT_MAX);
    /** @type {Edit[]} */
    const edits = [{ from: 0, to: 0, items: [] }];
    let read = 0;
    for (const { added, removed, count } of parts ?? []) {
        const last = edits[edits.length - 1];
        if (added) {
            last.items.push(...side.slice(read, read + count));
        } else if (removed) {
            last.to += count;
        } else {
            edits.push({ from: last.to + count, to: last.to + count, items: [] });
        }
        read += removed ? 0 : count;
    }
    /** @param {Edit} edit */
    const split = ({ from, to, items }) =>
        items.length === 0 || items.length === to - from
            ? base.slice(from, to).map((_, i) => ({ from: from + i, to: from + i + 1, items: items.slice(i, i + 1) }))
            : [{ from, to, items }];
    return parts && edits.flatMap(split);
}

/** @param {Item} base @param {Item} mine @param {Item} theirs */
function mergeFields(base, mine, theirs) {
    const names = Object.keys({ ...mine, ...theirs, ...base });
    const fields = names.map((name) => [name, mine[name] === base[name] ? theirs[name] : mine[name]]);
    return {
        item: Object.fromEntries(fields.filter(([, value]) => value !== undefined)),
        collides: names.some((name) => new Set([base[name], mine[name], theirs[name]]).size === 3),
    };
}

/** Of two insertions in one place, the earlier edit comes first. @param {Item[]} base @param {Edit[]} edits */
function applied(base, edits) {
    const items = [];
    let at = 0;
    for (const edit of edits.sort((a, b) => a.from - b.from || a.to - b.to)) {
        items.push(...base.slice(at, edit.from), ...edit.items);
        at = Math.max(at, edit.to);
    }
    return [...items, ...base.slice(at)];
}

/**
 * Two keys change places if either side has changed them. The result has the keys of both sides.
 * @param {string[]} base @param {string[]} mine @param {string[]} theirs
 */
export function mergeOrders(base, mine, theirs) {
    const [inBase, inMine, inTheirs] = [base, mine, theirs].map((keys) => new Map(keys.map((key, i) => [key, i])));
    const common = mine
        .map((key, own) => ({ key, own, old: inBase.get(key) ?? -1, other: inTheirs.get(key) ?? -1 }))
        .filter(({ old, other }) => old >= 0 && other >= 0);
    /** @param {(typeof common)[number]} a @param {(typeof common)[number]} b */
    const compare = (a, b) => (a.own < b.own === a.old < b.old ? a.other - b.other : a.own - b.own);
    const sorted = [...common].sort(compare);
    const isMine = [...common].sort((a, b) => a.old - b.old).every((a, i, keys) => i === 0 || keys[i - 1].other < a.other);
    const isTheirs = common.every((a, i) => i === 0 || common[i - 1].old < a.old);
    // The moves of both may form a cycle, which no order satisfies.
    const collides =
        !isMine &&
        !isTheirs &&
        (common.length > REORDERED_KEYS_MAX || sorted.some((a, i) => sorted.slice(i + 1).some((b) => compare(a, b) > 0)));
    const shared = (collides ? common : sorted).map(({ key }) => key);
    const isShared = new Set(shared);
    const withTheirs = withPlaces(shared, theirs, (key) => !inMine.has(key));
    return { order: withPlaces(withTheirs, mine, (key) => !isShared.has(key)), collides };
}
