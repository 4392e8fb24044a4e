// The stored text of a proposal. A proposer can store any text, so only what is checked here is taken from it.
import { hasMask, namespacesOf, valuesOf } from '../draft.js';
import { AUDIENCES, BLANK_TIMING, MODES } from '../timing.js';
import { KEY, covers, root } from './names.js';

const FORMAT = 1;

/** Of a proposal with `force`. A console of 1.0.0 would let people approve it without showing them the codes, but refuses this format. */
const FORCED_FORMAT = 2;

/** The parameter `force` takes `true` for all codes. A node refuses a code that it does not know. */
const CODE = /^(?!true$|false$)[a-z][a-z0-9-]{0,39}$/;

const BYTES_MAX = 1024 * 1024;

const CHANGES_MAX = 1024;

/** A review reads the history of each. */
const NAMESPACES_MAX = 20;

const TIMING_CHARS_MAX = 200;

/** Grants and schemas are stored below it. */
const RESERVED = '.confab';

/** @typedef {import('../draft.js').Change} Change */
/** @typedef {import('../timing.js').Timing} Timing */

/** @param {Change[]} list @param {Timing} timing @param {string[]} force */
export function toText(list, timing, force) {
    const parts = namespacesOf(list).map((namespace) => {
        const own = list.filter((change) => change.namespace === namespace);
        return [namespace, { values: valuesOf(own), order: own.find((change) => change.order)?.order }];
    });
    const { mode, duration, steps, observe, audience } = timing;
    const at = mode === 'scheduled' ? new Date(timing.at).toISOString() : '';
    const text = JSON.stringify({
        ...(force.length > 0 ? { format: FORCED_FORMAT, force } : { format: FORMAT }),
        namespaces: Object.fromEntries(parts),
        timing: { mode, duration, at, steps, observe, audience },
    });
    // A proposal's key is named like a secret, so the check for placeholders would refuse to store it.
    return text.replaceAll('${', '\\u0024{');
}

/** Throws if it is malformed, without quoting it. The changes have no base. @param {string} text @param {string} prefix */
export function fromText(text, prefix) {
    check(new Blob([text]).size <= BYTES_MAX, 'have at most 1 MiB');
    const json = parse(text);
    check(
        isObject(json) && json.format === ('force' in json ? FORCED_FORMAT : FORMAT) && isObject(json.namespaces),
        `be JSON of format ${FORMAT}, or of format ${FORCED_FORMAT} if it asks for force`,
    );
    const parts = Object.entries(json.namespaces);
    check(parts.length <= NAMESPACES_MAX, `change at most ${NAMESPACES_MAX} namespaces, but this one changes ${parts.length}`);
    const list = parts.flatMap(([namespace, part]) => {
        check(covers(prefix, namespace), `stay at or below ${prefix}`);
        check(!covers(RESERVED, namespace) && !covers(root ?? RESERVED, namespace), 'not change grants, schemas or other proposals');
        return changesOf(namespace, part);
    });
    check(list.length > 0 && list.length <= CHANGES_MAX, `have 1 to ${CHANGES_MAX} changes, but this one has ${list.length}`);
    return { list, timing: timingOf(json.timing ?? {}), force: 'force' in json ? codesOf(json.force) : [] };
}

/** @param {unknown} json @returns {string[]} */
function codesOf(json) {
    check(
        Array.isArray(json) && json.length > 0 && json.every((code) => typeof code === 'string' && CODE.test(code)),
        'have only codes of refusals as its force',
    );
    return [...new Set(json)];
}

/** @param {string} namespace @param {unknown} part @returns {Change[]} */
function changesOf(namespace, part) {
    check(isObject(part) && isObject(part.values), 'have values for each namespace');
    const values = Object.entries(part.values).map(([key, value]) => {
        check(key !== '' && (value === null || typeof value === 'string'), 'have a text or null for each key');
        check(!KEY.test(key), 'have no key that is named like a proposal');
        check(!hasMask(value ?? ''), 'have no value that looks like a mask');
        return { namespace, key, value, base: '' };
    });
    const { order } = part;
    check(order === undefined || (Array.isArray(order) && order.every((key) => typeof key === 'string')), 'have only keys in an order');
    return order ? [...values, { namespace, key: '', value: '', order, base: '' }] : values;
}

/** @param {unknown} json @returns {Timing} */
function timingOf(json) {
    check(isObject(json), 'have an object as its timing');
    const timing = { ...BLANK_TIMING };
    for (const name of /** @type {const} */ (['mode', 'duration', 'at', 'steps', 'observe', 'audience'])) {
        const text = json[name] ?? timing[name];
        check(typeof text === 'string' && text.length <= TIMING_CHARS_MAX, `have a short text as its ${name}`);
        timing[name] = text;
    }
    check(Object.hasOwn(MODES, timing.mode) && Object.hasOwn(AUDIENCES, timing.audience), 'have a known mode and audience');
    return { ...timing, at: timing.at && localTime(new Date(timing.at)) };
}

/** As a field shows it; the approver may be in another time zone. @param {Date} time */
function localTime(time) {
    check(!Number.isNaN(time.getTime()), 'have a valid time');
    return new Date(time.getTime() - 60_000 * time.getTimezoneOffset()).toISOString().slice(0, 'yyyy-mm-ddThh:mm'.length);
}

/** The parser's message would quote the text. @param {string} text @returns {unknown} */
function parse(text) {
    try {
        return JSON.parse(text);
    } catch {
        return undefined;
    }
}

/** @param {unknown} json @returns {json is Record<string, unknown>} */
const isObject = (json) => typeof json === 'object' && json !== null && !Array.isArray(json);

/** @param {boolean} holds @param {string} rule @returns {asserts holds} */
function check(holds, rule) {
    if (!holds) {
        throw new Error(`A proposal must ${rule}.`);
    }
}
