// A difference as previews, history and comparisons show it.
import { h } from './preact.js';
import { LineDifference, isLong } from './lines.js';
import { all, link, muted, row, some, table } from './ui.js';
import { isHidden, isSealed, keyName, revealButton, value, withDots } from './values.js';

const ROWS_MAX = 50;

/** @typedef {import('./values.js').Reveal} Reveal */

/** Returns the old and the new value, or one difference by lines. @param {Api['Change']} change @param {Reveal} reveal */
export function sides({ key, before, after }, reveal, titles = ['Before', 'After']) {
    const both = [h('div', { class: 'old' }, value(key, before, reveal)), h('div', { class: 'new' }, value(key, after, reveal))];
    if (!before || !after || [before, after].some(isSealed) || ![before, after].some(isLong)) {
        return both;
    }
    const otherwise = all(muted('They differ too much to be compared by lines.'), both);
    return [
        all(
            h(LineDifference, { before: withDots(before), after: withDots(after), titles, otherwise }),
            [before, after].some(isHidden) && row(muted('Masked parts may differ.'), revealButton(key, reveal)),
        ),
    ];
}

/** @param {{changes: Api['Change'][], reveal: Reveal, titles?: string[], name?: (change: Api['Change']) => Children}} props */
export function Changes({ changes, reveal, titles = ['Before', 'After'], name = (change) => keyName(change.key) }) {
    /** @param {Api['Change']} change */
    const cells = (change) => [name(change), ...sides(change, reveal, titles)];
    return h(
        'div',
        { class: 'changes' },
        some(changes, ROWS_MAX, 'key', (shown) => table(['Key', ...titles], shown.map(cells), 'No value differs.')),
    );
}

/** @param {Api['Difference'][]} list @param {Reveal} reveal */
export function differences(list, reveal) {
    return list.map(({ namespace, changes }) =>
        h(
            'section',
            { key: namespace },
            h('h2', null, link(namespace, 'browse', { ns: namespace })),
            h(Changes, { changes, reveal: (key) => reveal(key, namespace) }),
        ),
    );
}
