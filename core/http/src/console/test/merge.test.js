import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keepsTheirs, mergeItems, mergeOrders } from '../app/merge.js';
import { LIST_EDITS, ORDER_EDITS, RandomEdits, assertChosen, assertMerged, textOf } from './random-edits.js';

const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1);
const SEEDS = Number(process.env.CONSOLE_MERGE_SEEDS ?? 3000);

const words = (text) => text.split(' ').filter(Boolean);
const versions = (...texts) => Object.fromEntries(['base', 'mine', 'theirs'].map((name, i) => [name, words(texts[i])]));

/** A row ends with the result, or with my version and theirs. Without either, the whole list or order collides. */
function testEach(merge, rows) {
    for (const [name, base, mine, theirs, ...expected] of rows) {
        test(name, () => {
            const merged = merge(versions(base, mine, theirs));
            assert.deepEqual([merged.mine, merged.theirs], [expected[0] ?? mine, expected.at(-1) ?? theirs].map(words));
        });
    }
}

testEach(mergeItems, [
    ['keeps an appended item', 'a b', 'x b', 'a b c', 'x b c'],
    ['keeps the changes of neighbours', 'a b', 'x b', 'a y', 'x y'],
    ['keeps what both have appended', 'a', 'a x', 'a y', 'a y x'],
    ['appends to equal items', '1 1', '1 1 x', '1 1 y', '1 1 y x'],
    ['makes the same change once', 'a b', 'a y', 'a y', 'a y'],
    ['reports an item that both have written, perhaps for different ones', 'a b', 'y b', 'a y'],
    ['follows an item that was shifted', 'a b c', 'a b x', 'b c', 'b x'],
    ['keeps an appended item last', 'a b c', 'c a b', 'a b c d', 'c a b d'],
    ['keeps their other changes in both versions of an item', 'a b c', 'x b c', 'y b c d', 'x b c d', 'y b c d'],
    ['keeps my other changes in both versions of an item', 'a b c', 'x b z', 'y b c', 'x b z', 'y b z'],
    ['does not tell equal items apart', '1 1 1', '2 1 1', '1 1 3'],
    ['does not guess which of two equal items was removed', 'a b a b', 'a b b', 'a b b b a c d'],
    ['reports an item that I changed and they removed', 'a b', 'x b', 'b'],
    ['reports an item that they removed and I may have moved and changed', 'a b c', 'b c x', 'b c'],
    ['reports a change beside a move', 'a b c', 'x b c', 'b c a'],
    ['reports an item that both have added in different places', 'a b', 'x a b', 'a b x'],
    ['reports the removal of a whole list', 'a', '', 'a b'],
    ['does not join two new lists', '', 'a', 'b'],
]);

testEach(mergeOrders, [
    ['keeps their move beside my new key', 'a b c', 'a b c x', 'b a c', 'b a c x'],
    ['keeps their move beside a key that both have added', 'a b c', 'a n b c', 'c a n b', 'c a n b'],
    ['keeps the moves of both', 'a b c d', 'a b d c', 'b a c d', 'b a d c'],
    ['makes the same move once', 'a b c d', 'b a c d', 'b a d c', 'b a d c'],
    ['keeps their new key in its place', 'a b c', 'b a c', 'a b c y', 'b a c y'],
    ['reports two places of a new key', 'a b', 'x a b', 'a b x'],
    ['reports moves that contradict each other', 'a b c', 'b a c', 'a c b'],
    ['reports a key that both have moved', 'a b c d e', 'b c a d e', 'b c d e a'],
]);

test('knows when a list has their change again', () => {
    assert.ok(keepsTheirs(versions('a b', 'z y x', 'a y')));
    assert.ok(!keepsTheirs(versions('a b', 'a x z', 'a y')));
    assert.ok(!keepsTheirs(versions('a b', 'a x', 'a')));
});

/** Calls that with each seed and a list. A failure names the seed. */
function forEachSeed(check) {
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
        const random = new RandomEdits(seed);
        random.repeats = random.pick([true, false]);
        try {
            check(random, random.list(random.pick([[''], random.shape(), random.shape()])));
        } catch (cause) {
            assert.fail(`seed ${seed}: ${cause.message}`);
        }
    }
}

const textsOf = (list) => list.map(({ fields }) => textOf(fields));

/** Merges, checks the result, and returns whether they collide. */
function check(base, mine, theirs) {
    const merged = mergeItems({ base: textsOf(base), mine: textsOf(mine), theirs: textsOf(theirs) });
    const [own, other] = [merged.mine, merged.theirs].map((texts) => texts.map((text) => Object.fromEntries(JSON.parse(text))));
    const collides = String(merged.mine) !== String(merged.theirs);
    if (collides) {
        assertChosen({ base, chosen: mine, other: theirs, merged: own });
        assertChosen({ base, chosen: theirs, other: mine, merged: other });
    } else {
        assertMerged({ base, mine, theirs, merged: own });
    }
    return collides;
}

test('stores what both users meant, or reports a collision', () =>
    forEachSeed((random, base) => {
        const kinds = random.pick([LIST_EDITS, ORDER_EDITS, ['change']]);
        const edited = () => Array.from({ length: 1 + random.below(4) }).reduce((list) => random.edited(list, kinds), base);
        check(base, edited(), edited());
    }));

test('merges changes of different items, and appended items, unless items are equal', () =>
    forEachSeed((random, base) => {
        const at = random.below(base.length);
        const [mine, theirs] = [at, (at + 1 + random.below(base.length - 1)) % base.length].map((i) =>
            random.pick([['change'], ['append'], ['change', 'append']]).reduce((list, kind) => random.edited(list, [kind], i), base),
        );
        const written = [
            ...textsOf(base),
            ...[mine, theirs].flatMap((side) => textsOf(side).filter((text, i) => text !== textsOf(base)[i])),
        ];
        assert.ok(!check(base, mine, theirs) || new Set(written).size < written.length);
    }));
