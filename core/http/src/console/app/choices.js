// A switch or a menu for a key whose rules allow only a few values.
import { h } from './preact.js';

/** A value in a rule. Rules are joined with a semicolon and a space. */
const WORD = /"(?:[^"\\]|\\.)*"|(?:(?!; )[^ ,"])+/g;

const ATTRIBUTE = new RegExp(`([a-z-]+)=((?:${WORD.source}|,)+)`, 'g');

const RULE = /(?:"(?:[^"\\]|\\.)*"|(?!; )[^"])+/g;

/** What is left of a rule that was made only for its description; see Descriptions.NO_TYPE_MARK. */
const NO_TYPE_MARK = 'min-length=0';

/** Returns what those rules demand of a value. */
export const withoutDescriptions = (rules = '') =>
    [...rules.matchAll(RULE)]
        .map(([rule]) => rule.replace(ATTRIBUTE, (whole, name) => (name === 'description' ? '' : whole)).trim())
        .filter((rule) => rule && rule !== NO_TYPE_MARK)
        .join('; ');

/** @param {string} word */
const unquoted = (word) => (word.startsWith('"') ? word.slice(1, -1).replace(/\\(.)/g, (_, next) => (next === 'n' ? '\n' : next)) : word);

/** Returns the values that all those rules allow; none if they do not list any. */
export function choicesOf(rules = '') {
    const [first = [], ...others] = [...rules.matchAll(ATTRIBUTE)].flatMap(([whole, name, words]) =>
        whole === 'type=boolean' ? [['true', 'false']] : name === 'one-of' ? [words.match(WORD)?.map(unquoted) ?? []] : [],
    );
    return first.filter((choice) => others.every((other) => other.includes(choice)));
}

/** A present value that breaks the rule stays until another is chosen. @param {string[]} choices @param {string} text @param {(text: string) => void} onChange */
export function choiceField(choices, text, onChange) {
    if (choices.includes(text) && [...choices].sort().join() === 'false,true') {
        const toggle = () => onChange(String(text !== 'true'));
        const input = h('input', { type: 'checkbox', role: 'switch', 'aria-label': 'Value', checked: text === 'true', onChange: toggle });
        return h('label', { class: 'row' }, input, h('code', null, text));
    }
    const options = (choices.includes(text) ? choices : [text, ...choices]).map((choice) =>
        h('option', { value: choice, selected: choice === text }, choice || '(empty)'),
    );
    return h(
        'label',
        { class: 'field' },
        'Value',
        h('select', { onChange: (/** @type {Event} */ event) => onChange(/** @type {HTMLSelectElement} */ (event.target).value) }, options),
    );
}
