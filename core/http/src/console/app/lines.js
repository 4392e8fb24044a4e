// The difference of two long values by lines. It sees only what the node has sent, so masked text stays masked.
import { h, useMemo } from './preact.js';
import { count, some } from './ui.js';
import { marked } from './unseen.js';

const CONTEXT_LINES = 3;

const ROWS_MAX = 60;

/** Beyond these the comparison gives up, since it blocks the page. */
const EFFORT_MAX = { maxEditLength: 400, timeout: 250 };

const LONG_LINE = /^[^\n]{201}/m;

const LINES = /[^\n]*\n?/g;

/** Long lines, such as JSON without line breaks, are compared in these pieces. */
const PIECES = /[^,;&\n]{0,200}[,;&]?\n?/gu;

/** @typedef {{sign: string, text: string, line: number, isFirst: boolean, isLast: boolean}} Row */

/** @param {string} text */
export const isLong = (text) => text.length > 200 || text.trim().includes('\n');

/** @param {{before: string, after: string, titles: string[], otherwise: Children}} props with what to show if they differ too much */
export function LineDifference({ before, after, titles, otherwise }) {
    const rows = useMemo(() => compare(before, after), [before, after]);
    if (!rows) {
        return otherwise;
    }
    return h(
        'div',
        { class: 'lines' },
        h('div', { class: 'legend' }, h('span', { class: 'old' }, `− ${titles[0]}`), h('span', { class: 'new' }, `+ ${titles[1]}`)),
        some(rows, ROWS_MAX, 'line', (shown) => shown.map(draw)),
    );
}

/** @param {Row | string} row */
function draw(row) {
    return typeof row === 'string'
        ? h('div', { class: 'muted' }, row)
        : h(
              'div',
              { class: `line ${{ '−': 'old', '+': 'new' }[row.sign] ?? ''}` },
              h('span', null, row.line),
              h('span', null, row.sign),
              h('code', null, marked(row.text, row)),
          );
}

/** Returns the changed lines with their neighbours, and a text for each gap. @param {string} before @param {string} after */
function compare(before, after) {
    const unit = LONG_LINE.test(before) || LONG_LINE.test(after) ? PIECES : LINES;
    const [old, fresh] = [before, after].map((text) => ({ pieces: text.match(unit)?.filter(Boolean) ?? [], at: 0, line: 1 }));
    return window.Diff.diffArrays(old.pieces, fresh.pieces, EFFORT_MAX)?.flatMap(({ added, removed, value }, i, parts) => {
        const sides = added ? [fresh] : removed ? [old] : [fresh, old];
        const rows = value.map((text) => {
            const [{ pieces, at, line }] = sides;
            for (const side of sides) {
                side.at++;
                side.line += Number(text.endsWith('\n'));
            }
            return { sign: added ? '+' : removed ? '−' : '', text, line, isFirst: at === 0, isLast: at === pieces.length - 1 };
        });
        return added || removed ? rows : folded(rows, i > 0, i < parts.length - 1, unit === LINES ? 'equal line' : 'equal part');
    });
}

/** @param {Row[]} rows @param {boolean} followsChange @param {boolean} precedesChange @param {string} noun */
function folded(rows, followsChange, precedesChange, noun) {
    const from = followsChange ? CONTEXT_LINES : 0;
    const to = rows.length - (precedesChange ? CONTEXT_LINES : 0);
    return to - from > 1 ? [...rows.slice(0, from), `⋯ ${count(to - from, noun)}`, ...rows.slice(to)] : rows;
}
