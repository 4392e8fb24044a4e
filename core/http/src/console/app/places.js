// Carries the places of some keys from one order into another.

/**
 * Returns the keys of the target, with the copied ones next to their neighbours from the source. All others keep their order.
 * @param {string[]} target @param {string[]} source @param {(key: string) => boolean} isCopied
 */
export function withPlaces(target, source, isCopied) {
    const ranks = new Map(target.map((key, i) => [key, i]));
    const staying = stayingKeys(ranks, source, isCopied);
    const moving = new Set(source.filter((key) => isCopied(key) && !staying.has(key)));
    const around = new Map(target.map((key) => [key, /** @type {string[][]} */ ([[], []])]));
    /** @type {string[]} */
    let rest = [];
    for (const { previous, run, next } of runs(source, moving, staying)) {
        // An order matters within a map, so a key stays with the neighbour whose name is more like its own.
        const split = run.findIndex((key) => next !== undefined && likeness(key, next) > likeness(key, previous));
        const [early, late] = split < 0 ? [run, []] : [run.slice(0, split), run.slice(split)];
        if (previous === undefined) {
            rest = early;
        } else {
            around.get(previous)?.splice(1, 1, early);
        }
        around.get(next ?? '')?.splice(0, 1, late);
    }
    const kept = [...around].flatMap(([key, [ahead, behind]]) => (moving.has(key) ? [] : [...ahead, key, ...behind]));
    return [...kept, ...rest];
}

/**
 * The keys of both that are not copied, and the copied ones that lie between the same two of those already.
 * @param {Map<string, number>} ranks @param {string[]} source @param {(key: string) => boolean} isCopied
 */
function stayingKeys(ranks, source, isCopied) {
    const fixed = new Set(source.filter((key) => ranks.has(key) && !isCopied(key)));
    const staying = new Set(fixed);
    for (const { previous = '', run, next = '' } of runs(source, new Set(source.filter(isCopied)), fixed)) {
        let low = ranks.get(previous) ?? -1;
        for (const key of run) {
            const rank = ranks.get(key) ?? -1;
            if (rank > low && rank < (ranks.get(next) ?? Infinity)) {
                staying.add(key);
                low = rank;
            }
        }
    }
    return staying;
}

/** Groups the members by the two bounds between which they lie. @param {string[]} keys @param {Set<string>} members @param {Set<string>} bounds */
function runs(keys, members, bounds) {
    /** @type {{previous?: string, run: string[], next?: string}[]} */
    const found = [{ run: [] }];
    for (const key of keys) {
        const last = found[found.length - 1];
        if (bounds.has(key)) {
            last.next = key;
            found.push({ previous: key, run: [] });
        } else if (members.has(key)) {
            last.run.push(key);
        }
    }
    return found;
}

/** How many segments two names begin with alike; -1 without the other. @param {string} key @param {string} [other] */
function likeness(key, other) {
    const others = other?.split(/[.[]/);
    return others ? [...key.split(/[.[]/), null].findIndex((segment, i) => segment !== others[i]) : -1;
}
