// Values and dry runs as people read them.
import { h } from './preact.js';
import { Problem } from './problem.js';
import { findingNote } from './findings.js';
import { Shortened, all, area, badge, breakable, button, link, muted, note, time } from './ui.js';
import { marked } from './unseen.js';

const CHARS_MAX = 2000;

/** @typedef {(key: string, namespace?: string) => void} Reveal */

/** @param {string} text */
export const isHidden = (text) => text.includes('<hidden>');

/** @param {string} text */
export const isSealed = (text) => text === '<sealed>';

/** @param {string} text */
export const withDots = (text) => text.replaceAll('<hidden>', '••••••');

/**
 * A field for a value. A browser gives all its line ends as LF, so those that an edit has not touched are put back.
 * @param {string} label @param {string} text @param {(text: string) => void} onChange @param {Parameters<typeof area>[1]} more
 */
export function valueArea(label, text, onChange, more) {
    /** @param {HTMLTextAreaElement} input */
    function typed({ value, selectionEnd }) {
        /** @type {string[]} */
        const ends = text.match(/\r\n?|\n/g) ?? [];
        const lines = value.split('\n');
        const added = lines.length - 1 - ends.length;
        const caretLine = value.slice(0, selectionEnd).split('\n').length - 1;
        const at = Math.max(0, caretLine - Math.max(0, added));
        const fresh = Array(Math.max(0, added)).fill(ends[0] === '\r\n' ? '\r\n' : '\n');
        const kept = [...ends.slice(0, at), ...fresh, ...ends.slice(at + Math.max(0, -added)), ''];
        return lines.map((line, i) => line + kept[i]).join('');
    }
    return area(label, {
        ...more,
        value: text.replace(/\r\n?/g, '\n'),
        onInput: (event) => onChange(typed(event.currentTarget)),
        onKeyDown: (event) => {
            if (event.key === 'Enter' && !event.shiftKey && !event.isComposing && isOneLine(event.currentTarget.value)) {
                event.preventDefault();
                event.currentTarget.form?.requestSubmit();
            }
        },
    });
}

/** @param {string} text */
export const isOneLine = (text) => !/[\r\n]/.test(text);

export const ENTER_HINT = 'Enter finishes a value of one line. Shift+Enter adds a line.';

/** @param {string} key @param {string | undefined} text @param {Reveal} reveal */
export function value(key, text, reveal) {
    if (!text) {
        return muted(text === undefined ? 'none' : 'empty');
    } else if (isSealed(text)) {
        return badge('info', 'sealed');
    }
    const whole = withDots(text);
    /** @param {number} shown */
    const show = (shown) =>
        h(
            'code',
            { class: 'value', tabIndex: text.length > 200 || text.includes('\n') ? 0 : undefined },
            marked(whole.slice(0, shown), { isLast: shown >= whole.length }),
        );
    return all(
        h(Shortened, { total: whole.length, first: CHARS_MAX, noun: 'character', show }),
        isHidden(text) && revealButton(key, reveal),
    );
}

/** @param {string} key @param {Reveal} reveal */
export const revealButton = (key, reveal) => button('Show', () => reveal(key), { class: 'small', 'aria-label': `Show ${key}` });

/** @param {string} key */
export const keyName = (key) =>
    h(
        'code',
        null,
        marked(key).map((part) => (typeof part === 'string' ? breakable(part, '.') : part)),
    );

const HOW_TO_FORCE = 'To force this, tick “Force it” in a draft, and save or propose that.';

/**
 * What stands against a write, and what it would end.
 * @param {Api['Tried']} tried
 * @param {{mayForce?: boolean, isForced?: boolean, asked?: string[]}} options `mayForce` if the page offers that. `askedForce` shows the
 *   findings of the codes that a proposal has `asked` for
 */
export function verdict(tried, { mayForce, asked = [], isForced = asked.length > 0 } = {}) {
    const refusal = tried.denial ?? tried.refusal;
    const codes = new Map(tried.findings?.map(({ code, message }) => [message, code]));
    return all(
        refusal?.findings?.map((finding) => findingNote('bad', finding)) ??
            (refusal ? note('bad', Problem.of(refusal).message) : !isForced && note('good', 'The schema and the limits accept this.')),
        refusal?.findings && !mayForce && muted(HOW_TO_FORCE),
        tried.warnings
            ?.filter((message) => !asked.includes(codes.get(message) ?? ''))
            .map((message) => findingNote('warn', { code: codes.get(message), message })),
        tried.abortedRollouts.map(({ id, author }) =>
            note('warn', 'This aborts ', link(`rollout ${id}`, 'rollout', { id }), ` of ${author}.`),
        ),
        tried.openRollouts.map(({ id }) => note('info', link(`Rollout ${id}`, 'rollout', { id }), ' goes on, so some keep its values.')),
        tried.endedTemporaryValues?.map(({ key, author, due }) =>
            note('warn', `This ends the temporary value of ${key}, which ${author} set until `, time(due), '.'),
        ),
    );
}
