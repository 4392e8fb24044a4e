import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as Diff from 'diff';
import { mergeItems, mergeOrders } from '../app/merge.js';

globalThis.window = { Diff };

const words = (text) => text.split(' ').filter(Boolean);

/** `a:1` is a record with two fields. */
const items = (text) => words(text).map((word) => ({ ...word.split(':') }));

for (const [name, base, mine, theirs, expected, collides = false] of [
    ['keeps an appended item', 'a b', 'x b', 'a b c', 'x b c'],
    ['keeps the changes of neighbours', 'a b', 'x b', 'a y', 'x y'],
    ['keeps what both have appended', 'a', 'a x', 'a y', 'a y x'],
    ['adds the same item once', 'a b', 'a x c', 'a b c', 'a x c'],
    ['follows an item that was shifted', 'a b c', 'a b x', 'b c', 'b x'],
    ['keeps a move', 'a b c d', 'a b c x', 'b c a d', 'b c a x'],
    ['tells equal items apart', '1 1 1', '2 1 1', '1 1 2', '2 1 2'],
    ['keeps a value that they gave to another item', '1 2 3', 'x 2 3', '1 2 1', 'x 2 1'],
    ['merges the fields of a record', 'a:1 b:2', 'x:1 b:2', 'a:9 b:2', 'x:9 b:2'],
    ['gives no field to another record', 'a:1 b:1', 'x:1', 'a:9 b:1', 'x:1', true],
    ['prefers my value, and keeps their other changes', 'a b c', 'x b c', 'y b c d', 'x b c d', true],
    ['brings back an item that I changed and they removed', 'a b', 'x b', 'b', 'x b', true],
    ['does not double an item that they moved and I changed', 'a b c', 'x b c', 'b c a', 'x b c', true],
    ['removes an item that they moved', 'a b c', 'b c', 'b c a', 'b c', true],
    ['reports an item that I moved and they removed', 'a b c', 'b c a', 'b c', 'b c a', true],
    ['gives no field to a record that I swapped in', 'a:1 b c d:1', 'd:1 b c a:1', 'a:9 b c d:1', 'd:1 b c a:1', true],
    ['gives no field to a record that they swapped in', 'a:1 b c d:1', 'a:9 b c d:1', 'd:1 b c a:1', 'a:9 b c d:1', true],
    ['keeps an item that they swapped with one that I changed', 'a b c d', 'x b c d', 'd b c a', 'x b c d', true],
    ['removes a whole list', 'a', '', 'a b', '', true],
    ['does not join two new lists', '', 'a', 'b', 'a', true],
]) {
    test(name, () => assert.deepEqual(mergeItems(items(base), items(mine), items(theirs)), { items: items(expected), collides }));
}

test('neither loses nor doubles an item, whatever both move or remove', () => {
    const lists = (rest) => [[], ...rest.flatMap((item) => lists(rest.filter((other) => other !== item)).map((tail) => [item, ...tail]))];
    const base = items('a b c d');
    for (const mine of lists(base)) {
        for (const theirs of lists(base)) {
            const merged = mergeItems(base, mine, theirs).items;
            const found = JSON.stringify({ mine, theirs, merged });
            assert.equal(new Set(merged.map((item) => item[0])).size, merged.length, found);
            mine.filter((item) => theirs.includes(item)).forEach((item) =>
                assert.ok(
                    merged.some((other) => other[0] === item[0]),
                    found,
                ),
            );
        }
    }
});

for (const [name, base, mine, theirs, expected, collides = false] of [
    ['keeps their move beside my new key', 'a b c', 'a b c x', 'b a c', 'b a c x'],
    ['keeps the moves of both', 'a b c d', 'a b d c', 'b a c d', 'b a d c'],
    ['makes the same move once', 'a b c d', 'b a c d', 'b a d c', 'b a d c'],
    ['keeps their new key in its place', 'a b c', 'b a c', 'a b c y', 'b a c y'],
    ['prefers my order if the moves contradict each other', 'a b c', 'b a c', 'a c b', 'b a c', true],
]) {
    test(name, () => assert.deepEqual(mergeOrders(words(base), words(mine), words(theirs)), { order: words(expected), collides }));
}
