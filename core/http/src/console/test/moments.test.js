import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toMoment, toTyped } from '../app/moments.js';

process.env.TZ = 'Europe/Berlin';

test('reads dates and times by the local clock', () => {
    assert.equal(toMoment('2027-01-04'), '2027-01-03T23:00:00.000Z');
    assert.equal(toMoment('2027-07-04 9:30'), '2027-07-04T07:30:00.000Z');
    assert.equal(toMoment('2027-01-04T09:30:15'), '2027-01-04T08:30:15.000Z');
    const shown = new Date('2027-01-14T08:30Z').toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' });
    assert.ok([shown, '2027-01-14T08:30:00.000Z'].includes(toMoment(shown, [shown])));
    assert.equal(toTyped('2027-07-04T07:30:00.000Z'), '2027-07-04 09:30');
});

test('leaves revisions, labels and times with a zone alone', () => {
    for (const moment of ['12', '2027', 'release-1', '2027-01-05', '2027-01-04T09:30:00Z']) {
        assert.equal(toMoment(moment, ['release-1', '2027-01-05']), moment);
    }
});

test('refuses other words, and names the labels', () => {
    assert.throws(() => toMoment('yesterday', ['good']), /is no revision, label or time.* The labels are: good\.$/);
    assert.throws(() => toMoment('2027-13-01T09:30:00Z'), /is no revision, label or time.*18:00\.$/);
});

test('refuses a date that does not exist', () => {
    for (const typed of ['2027-02-30', '2027-13-01', '2027-01-04 25:00']) {
        assert.throws(() => toMoment(typed), /no such date/);
    }
});
