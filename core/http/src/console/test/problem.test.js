import assert from 'node:assert/strict';
import fs from 'node:fs';
import { test } from 'node:test';
import { Problem } from '../app/problem.js';

const of = (type, members) => Problem.of({ type: `urn:confab:problem:${type}`, detail: 'the text of the node', ...members });

test('tells a save that failed without a majority from one that may still commit', () => {
    assert.match(of('no-quorum').message, /most of its voters are down\. Nothing was changed, so you can try again/);
    assert.match(of('outcome-unknown').message, /^It is unknown whether this was saved/);
});

test('has words for each limit that refuses a write for good', () => {
    const source = fs.readFileSync('../../../state/src/main/java/dev/confab/model/Limit.java', 'utf8');
    const limits = [...source.matchAll(/^ {4}(?!WAITING)([A-Z_]+)\(/gm)].map(([, name]) => name);
    assert.ok(limits.includes('TRANSACTION_CHANGES'));
    for (const limit of limits) {
        const problem = of('limit-exceeded', { limit, max: 1024, actual: 1201 });
        assert.match(problem.message, /at most/, limit);
        assert.equal(problem.changedAt, undefined);
    }
});

test('keeps the text of the node for a quota, and for a type that it does not know', () => {
    assert.equal(of('limit-exceeded').message, 'the text of the node');
    assert.equal(of('of-a-later-release').message, 'the text of the node');
});
