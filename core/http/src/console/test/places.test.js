import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { withPlaces } from '../app/places.js';

for (const [name, target, source, copied, expected] of [
    ['puts a new key before the catch-all', 'all', 'admin all', 'admin', 'admin all'],
    ['keeps a key with its map', 'pool r.all server', 'server r.admin r.all pool', 'r.admin', 'pool r.admin r.all server'],
    ['moves a present key', 'all admin', 'admin all', 'admin', 'admin all'],
    ['leaves a key that is in its place', 'a own b y x', 'a b x y', 'b x', 'a own b x y'],
    ['leaves the keys that are not copied', 'b a k', 'a b k', 'k', 'b a k'],
    ['appends keys without a neighbour', 'own', 'b a', 'a b', 'own b a'],
]) {
    test(name, () => {
        const placed = withPlaces(target.split(' '), source.split(' '), (key) => copied.split(' ').includes(key));
        assert.equal(placed.join(' '), expected);
    });
}

test('gives the order of the source if the other keys agree with it, and never moves those', () => {
    for (let seed = 0; seed < 2000; seed++) {
        const random = (...words) => createHash('sha256').update(`${seed} ${words}`).digest().readUInt16BE();
        const some = (name) =>
            'a.a a.b a.c b.a b.b c d e'
                .split(' ')
                .filter((key) => random(name, key) % 4 > 0)
                .sort((a, b) => random(name, a) - random(name, b));
        const [target, source] = [some('target'), some('source')];
        const copied = some('copied').filter((key) => source.includes(key));
        const placed = withPlaces(target, source, (key) => copied.includes(key));
        const others = (keys) => keys.filter((key) => !copied.includes(key));
        const within = (keys, those) => keys.filter((key) => those.includes(key));
        assert.deepEqual([...placed].sort(), [...new Set([...target, ...copied])].sort(), `seed ${seed}`);
        assert.deepEqual(others(placed), others(target), `seed ${seed}`);
        if (String(within(others(target), source)) === String(within(others(source), target))) {
            assert.deepEqual(within(placed, source), within(source, placed), `seed ${seed}`);
        }
    }
});
