// Marks what a text has but does not show: white space at its ends and at those of its lines, and invisible characters.
import { h } from './preact.js';

/** Runs of one character each. */
const BLANKS = /([\s\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}\u2800])\1*/gu;

/** @type {Record<string, [string, string]>} */
const SIGNS = { ' ': ['·', 'space'], '\t': ['→', 'tab'], '\n': ['↵', 'line break'], '\r': ['CR', 'carriage return'] };

/** @param {string} text @param {{isFirst?: boolean, isLast?: boolean}} edges false if it is not that end of its value */
function unseenRuns(text, { isFirst = true, isLast = true } = {}) {
    const start = isFirst ? text.length - text.trimStart().length : 0;
    const end = isLast ? text.trimEnd().length : text.length;
    return [...text.matchAll(BLANKS)].filter(({ 0: run, 1: character, index }) => {
        const isOrdinary = character === '\n' || (character === ' ' && !/[\r\n]/.test(text.charAt(index + run.length)));
        return !isOrdinary || index < start || index >= end;
    });
}

/** @param {string} text */
export const hasUnseen = (text) => unseenRuns(text).length > 0;

/** The signs are drawn by the style sheet, so a copy of the text has none. @param {string} text @param {Parameters<typeof unseenRuns>[1]} [edges] */
export function marked(text, edges) {
    let done = 0;
    const parts = unseenRuns(text, edges).flatMap(({ 0: run, 1: character, index }) => {
        const code = `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
        const [sign, title] = SIGNS[character] ?? [code, 'invisible character'];
        const times = run.length / character.length;
        const before = text.slice(done, index);
        done = index + run.length;
        return [before, h('span', { class: 'unseen', title, 'data-sign': times > 1 ? `${sign}×${times}` : sign }, run)];
    });
    return [...parts, text.slice(done)];
}
