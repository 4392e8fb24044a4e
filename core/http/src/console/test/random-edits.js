// Random edits of lists and orders by two users, and the rule that their merge must keep. The rule knows what each user meant, since
// items have ids here, and it shares no code with the merge.
import assert from 'node:assert/strict';

/** What a user can do to a list. An order of keys is a list whose items are not changed. */
export const LIST_EDITS = ['change', 'change', 'insert', 'append', 'remove', 'move'];
export const ORDER_EDITS = ['insert', 'append', 'remove', 'move', 'move'];

/** @typedef {{id: string, fields: Record<string, string>}} Item only the test knows the id */

export class RandomEdits {
    count = 0;

    /** Whether values come from a few, so that fields and whole items repeat. */
    repeats = false;

    constructor(seed) {
        this.seed = seed;
    }

    below(limit) {
        // The finalizer of MurmurHash3, since a cryptographic hash would take most of the time.
        const mix = (number) =>
            [0x85ebca6b, 0xc2b2ae35, 1].reduce((bits, factor, i) => Math.imul(bits ^ (bits >>> (i === 1 ? 13 : 16)), factor), number);
        return (mix(mix(this.seed) + this.count++) >>> 0) % limit;
    }

    pick(choices) {
        return choices[this.below(choices.length)];
    }

    word() {
        return `w${this.count++}`;
    }

    value() {
        return this.repeats && this.below(3) > 0 ? this.pick(['p', 'q', 'r']) : this.word();
    }

    /** Returns the fields of a record: two to ten, of which some may be lists of values (`[]`) or of records (`[].port`). */
    shape() {
        return Array.from({ length: 2 + this.below(9) }, (_, i) => `.f${i}${this.pick(['', '', '', '', '[]', '[].port'])}`);
    }

    item(shape) {
        const names = shape.flatMap((name) =>
            name.includes('[]') ? Array.from({ length: 1 + this.below(3) }, (_, i) => name.replace('[]', `[${i}]`)) : name,
        );
        return { id: this.word(), fields: Object.fromEntries(names.map((name) => [name, this.value()])) };
    }

    list(shape) {
        return Array.from({ length: 2 + this.below(5) }, () => this.item(shape));
    }

    /** Returns the list after one edit, which never empties it. */
    edited(list, kinds, at = this.below(list.length)) {
        const items = [...list];
        const shape = [...new Set(Object.keys(items[0].fields).map((name) => name.replace(/\[\d+]/, '[]')))];
        this.edit(
            items,
            at,
            this.pick(kinds),
            () => this.item(shape),
            (item) => this.changed(item),
        );
        return items;
    }

    edit(items, at, kind, fresh, changed) {
        ({
            change: () => (items[at] = changed(items[at])),
            insert: () => items.splice(at, 0, fresh()),
            append: () => items.push(fresh()),
            remove: () => items.length > 1 && items.splice(at, 1),
            move: () => items.splice(this.below(items.length), 0, ...items.splice(at, 1)),
        })[kind]();
    }

    /** Sets a field, or edits an inner list. */
    changed({ id, fields }) {
        const name = this.pick(Object.keys(fields));
        const [, list, rest] = name.match(/(.*)\[\d+](.*)/) ?? [];
        if (!list) {
            return { id, fields: { ...fields, [name]: this.value() } };
        }
        const isInner = ([key]) => key.startsWith(`${list}[`);
        const entries = Object.entries(fields);
        const inner = entries.filter(isInner).map(([, value]) => value);
        const value = () => this.value();
        this.edit(inner, this.below(inner.length), this.pick(LIST_EDITS), value, value);
        entries.splice(
            entries.findIndex(isInner),
            entries.filter(isInner).length,
            ...inner.map((each, i) => [`${list}[${i}]${rest}`, each]),
        );
        return { id, fields: Object.fromEntries(entries) };
    }
}

const texts = new WeakMap();

export const textOf = (fields) => texts.get(fields) ?? texts.set(fields, JSON.stringify(Object.entries(fields).sort())).get(fields);

/**
 * A user who ends with the very items that they began with has kept them, even if they removed one and typed it again, or swapped two
 * equal ones: neither the draft nor the history shows more. So those get their old ids.
 */
function asSaved(base, side) {
    const like = (items, item) => items.filter(({ fields }) => textOf(fields) === textOf(item.fields));
    const kept = side.map(
        (item) => like(base, item).length === like(side, item).length && like(base, item)[like(side, item).indexOf(item)],
    );
    return side.map((item, i) => kept[i] || (kept.some(({ id }) => id === item.id) ? { ...item, id: Symbol(item.id) } : item));
}

/**
 * Checks a merge without a collision: it has exactly the items that both users meant, each whole, in an order that both meant.
 * @param {{base: Item[], mine: Item[], theirs: Item[], merged: Record<string, string>[]}} merge
 */
export function assertMerged({ base, merged, ...sides }) {
    const [mine, theirs] = [sides.mine, sides.theirs].map((side) => asSaved(base, side));
    const stored = merged.map(textOf);
    const textIn = (side, id) => side.filter((item) => item.id === id).map(({ fields }) => textOf(fields))[0];
    if ([mine, theirs].every((side) => String(side.map(({ fields }) => textOf(fields))) === String(stored))) {
        return;
    }
    const meant = [...new Set([...base, ...mine, ...theirs].map(({ id }) => id))].flatMap((id) => {
        const [old, own, other] = [base, mine, theirs].map((side) => textIn(side, id));
        assert.ok(new Set([old, own, other]).size < 3, `both have changed ${String(id)}`);
        const text = own === old ? other : own;
        return text ? [{ id, text }] : [];
    });
    const rank = (side, id) => side.findIndex((item) => item.id === id);
    const isBefore = (side, a, b) => rank(side, a) >= 0 && rank(side, a) < rank(side, b);
    const movesNothing = (side) => !side.some((a) => side.some((b) => isBefore(side, a.id, b.id) && isBefore(base, b.id, a.id)));
    /** A user means the order of two items if they swapped them, or if the other has moved nothing. */
    const mustPrecede = (a, b) =>
        [
            [mine, theirs],
            [theirs, mine],
        ].some(([side, opposite]) => isBefore(side, a, b) && (isBefore(base, b, a) || movesNothing(opposite)));
    const fits = (rest, [text, ...texts]) =>
        text === undefined
            ? rest.length === 0
            : rest.some(
                  (next) =>
                      next.text === text &&
                      !rest.some(({ id }) => mustPrecede(id, next.id)) &&
                      fits(
                          rest.filter((each) => each !== next),
                          texts,
                      ),
              );
    assert.ok(fits(meant, stored), `expected ${meant.map(({ text }) => text)} in the order meant, found ${stored}`);
}

/** Checks the version of one side after a collision: it has all that this side wrote and nothing that it removed, and mixes no items. */
export function assertChosen({ base, chosen, other, merged }) {
    const [old, own, others] = [base, chosen, other].map((side) => side.map(({ fields }) => textOf(fields)));
    const stored = merged.map(textOf);
    stored.forEach((text) => assert.ok(own.includes(text) || others.includes(text), `nobody wrote ${text}`));
    own.filter((text) => !old.includes(text) || others.includes(text)).forEach((text) =>
        assert.ok(stored.includes(text), `${text} is lost`),
    );
    const written = others.filter((text, i) => text !== old[base.findIndex(({ id }) => id === other[i].id)]);
    old.filter((text) => !own.includes(text) && !written.includes(text)).forEach((text) =>
        assert.ok(!stored.includes(text), `${text} is back`),
    );
}
