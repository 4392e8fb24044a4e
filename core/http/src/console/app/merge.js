// Three-way merges of a list and of an order: `mine` and `theirs` were both made from `base`.
// Items have no ids, so an item is its whole content: nothing is merged inside one, and a changed one is never matched by likeness.

/** @typedef {{base: string[], mine: string[], theirs: string[]}} Versions */

/** @typedef {{from: number, to: number, items: string[]}} Edit replaces that range of the base, which is empty for an insertion */

/** @param {string[]} items @param {string[]} others */
export const areEqual = (items, others) => items.length === others.length && items.every((item, i) => item === others[i]);

/**
 * Returns three merged lists, which differ only if the edits collide: there each keeps its own items.
 * If both sides only replaced the same items, just those collide. Any other overlap makes the whole list collide.
 * @param {Versions} versions @returns {Versions}
 */
export function mergeItems(versions) {
    const { base, mine, theirs } = versions;
    /** @param {string[]} items */
    const agreed = (items) => ({ base: items, mine: items, theirs: items });
    if (areEqual(base, mine)) {
        return agreed(theirs);
    } else if (areEqual(base, theirs) || areEqual(mine, theirs)) {
        return agreed(mine);
    }
    const [inBase, inMine, inTheirs] = [base, mine, theirs].map(indexesIn);
    const isAddedTwice = mine.some((item) => Math.min(inMine(item).length, inTheirs(item).length) > inBase(item).length);
    if (isAddedTwice || [base, mine, theirs].some((items) => items.length === 0)) {
        return versions;
    }
    // The sort is stable, so of two insertions in one place theirs comes first.
    const edits = [...editsOf(base, theirs), ...editsOf(base, mine)].sort((a, b) => a.from - b.from || a.to - b.to);
    /** @type {Versions} */
    const merged = { base: [], mine: [], theirs: [] };
    let last = { from: 0, to: 0, items: /** @type {string[]} */ ([]) };
    for (const edit of [...edits, { from: base.length, to: base.length, items: [] }]) {
        if (edit.from >= last.to) {
            Object.values(merged).forEach((items) => items.push(...base.slice(last.to, edit.from), ...edit.items));
        } else if ([last, edit].every(({ from, to, items }) => to - from === 1 && items.length === 1)) {
            merged.base.splice(-1, 1, base[edit.from]);
            merged.mine.splice(-1, 1, edit.items[0]);
        } else {
            return versions;
        }
        last = edit;
    }
    return merged;
}

/** Whether my list has all of their changes, after I have seen them and edited it again. @param {Versions} versions */
export function keepsTheirs({ base, mine, theirs }) {
    const [old, own, other] = [base, mine, theirs].map(indexesIn).map((places) => (/** @type {string} */ item) => places(item).length);
    const changed = [...base, ...theirs].filter((item) => old(item) !== other(item));
    // Any new item of mine may be a changed form of one that they have moved or removed.
    const mayBeBack = editsOf(base, theirs).some(({ from, to, items }) => items.length < to - from || items.some((item) => old(item) > 0));
    return (
        changed.every((item) => own(item) === other(item)) &&
        Boolean(keptItems(theirs, mine)) &&
        !(mayBeBack && mine.some((item) => own(item) !== other(item)))
    );
}

/** Returns what lies between the items that a side has kept. In any doubt, that is the whole list. @param {string[]} base @param {string[]} side */
function editsOf(base, side) {
    const bounds = [[-1, -1], ...(keptItems(base, side) ?? []), [base.length, side.length]];
    const edits = bounds
        .slice(1)
        .map(([to, end], i) => ({ from: bounds[i][0] + 1, to, items: side.slice(bounds[i][1] + 1, end) }))
        .filter(({ from, to, items }) => from < to || items.length > 0);
    // What has vanished in one place and appeared in another may be one item that was moved and changed.
    const growths = new Set(edits.map(({ from, to, items }) => Math.sign(items.length - (to - from))));
    const inBase = indexesIn(base);
    const touchesDuplicate = edits.some(({ from, to }) => base.slice(from, to).some((item) => inBase(item).length > 1));
    return touchesDuplicate || (growths.has(-1) && growths.has(1)) ? [{ from: 0, to: base.length, items: side }] : edits;
}

/**
 * Returns the old and the new index of each item that both lists have equally often, or nothing if those have changed their order.
 * @param {string[]} base @param {string[]} side
 */
function keptItems(base, side) {
    const [inBase, inSide] = [base, side].map(indexesIn);
    const kept = [...new Set(base)]
        .filter((item) => inBase(item).length === inSide(item).length)
        .flatMap((item) => inBase(item).map((from, i) => [from, inSide(item)[i]]))
        .sort(([a], [b]) => a - b);
    return kept.every(([, index], i) => i === 0 || kept[i - 1][1] < index) ? kept : undefined;
}

/** @param {string[]} items */
function indexesIn(items) {
    /** @type {Map<string, number[]>} */
    const places = new Map();
    items.forEach((item, i) => places.get(item)?.push(i) ?? places.set(item, [i]));
    return (/** @type {string} */ item) => places.get(item) ?? [];
}

/** Whether the keys that both have are in one order. @param {string[]} keys @param {string[]} others */
export const haveSameOrder = (keys, others) => Boolean(keptItems(keys, others));

/**
 * Returns the merged order with my and with their version of what collides; without a collision, both are the same array.
 * Overlapping moves collide, and so do two places for one new key.
 * @param {Versions} versions
 */
export function mergeOrders({ base, mine, theirs }) {
    const sets = [base, mine, theirs].map((keys) => new Set(keys));
    const [old, own, other] = [base, mine, theirs].map((keys) => keys.filter((key) => sets.every((set) => set.has(key))));
    /** @param {string[]} winner @param {string[]} loser @param {string[]} first the whole side of the winner @param {string[]} second */
    function merged(winner, loser, first, second) {
        const [seen, shared, placed] = [new Set(), /** @type {string[]} */ ([]), new Set(first)];
        for (const i of old.keys()) {
            // A stretch ends as soon as all three have had the same keys.
            if (seen.add(old[i]).add(own[i]).add(other[i]).size === i + 1) {
                const [before, won, lost] = [old, winner, loser].map((keys) => keys.slice(shared.length, i + 1));
                shared.push(...(areEqual(before, won) ? lost : won));
            }
        }
        const rest = addedKeys(shared, second).map((keys) => keys.filter((key) => !placed.has(key)));
        return addedKeys(shared, first).flatMap((added, slot) => [...rest[slot], ...added, ...shared.slice(slot, slot + 1)]);
    }
    const [won, lost] = [merged(own, other, mine, theirs), merged(other, own, theirs, mine)];
    /** Of the keys that only one side has, either may come first. @param {string[]} keys */
    const common = (keys) => keys.filter((key) => sets[1].has(key) && sets[2].has(key));
    return { mine: won, theirs: areEqual(common(won), common(lost)) ? won : lost };
}

/** Returns the other keys of a side, by the slot among the shared ones that agrees best with that side. @param {string[]} shared @param {string[]} side */
function addedKeys(shared, side) {
    const [inShared, inSide] = [shared, side].map((keys) => new Map(keys.map((key, i) => [key, i])));
    const ranks = shared.map((key) => inSide.get(key) ?? -1);
    const slots = [...shared, ''].map(() => /** @type {string[]} */ ([]));
    let slot = -1;
    for (const [rank, key] of side.entries()) {
        slot = inShared.has(key) ? -1 : slot < 0 ? bestSlot(ranks, rank) : slot;
        slots[slot]?.push(key);
    }
    return slots;
}

/** Returns the slot with the fewest higher ranks before it and lower ones after it. @param {number[]} ranks @param {number} rank */
function bestSlot(ranks, rank) {
    let [best, lead] = [0, 0];
    for (const [i, other] of ranks.entries()) {
        lead += other < rank ? 1 : -1;
        if (lead >= 0) {
            [best, lead] = [i + 1, 0];
        }
    }
    return best;
}
