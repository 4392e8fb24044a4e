// Failures of the API in a user's words, with the next step. They are chosen by type and members, not by the node's text.
import { forConsole, reworded } from './words.js';

export const IF_IT_LASTS = 'If it lasts, tell the cluster’s operators.';

export const NO_MAJORITY = 'The cluster has no leader that answers, as when most of its voters are down.';

const SPLIT = 'Take some changes out, and save them afterwards.';
const MAKE_ROOM = 'Remove what is not needed, or ask the cluster’s operators to raise the limit.';

/** What is limited, its unit, and the way out. @type {Record<string, [string, string, string]>} */
const LIMITS = {
    KEY_BYTES: ['A key', 'bytes', 'Choose a shorter one.'],
    VALUE_BYTES: ['A value', 'bytes', 'Shorten it, or split it into several keys.'],
    TRANSACTION_BYTES: ['One save', 'bytes', SPLIT],
    TRANSACTION_CHANGES: ['One save', 'changes', SPLIT],
    NAMESPACE_KEYS: ['A namespace', 'keys', MAKE_ROOM],
    NAMESPACE_BYTES: ['A namespace', 'bytes', MAKE_ROOM],
    NAMESPACE_NAME_BYTES: ['The name of a namespace', 'bytes', 'Choose a shorter one.'],
    NAMESPACES: ['The cluster', 'namespaces', MAKE_ROOM],
    STORE_BYTES: ['The cluster', 'bytes', MAKE_ROOM],
    AUTHOR_BYTES: ['The name of an author', 'bytes', 'Ask the cluster’s operators to raise the limit.'],
    REASON_BYTES: ['A reason', 'bytes', 'Shorten it.'],
    PENDING: ['The cluster', 'temporary values and scheduled changes', 'Cancel some under Pending, or save now and for good.'],
};

const DAY_MILLIS = 86_400_000;

/** @param {Api['Problem']} refusal */
function limitExceeded({ limit = '', max = 0, actual = 0, detail }) {
    if (limit === 'SCHEDULE_AHEAD_MILLIS') {
        return `A change can be scheduled at most ${Math.floor(max / DAY_MILLIS)} days ahead. Choose an earlier time.`;
    }
    const [what, unit, advice] = LIMITS[limit] ?? [];
    return what ? `${what} may have at most ${max.toLocaleString('en')} ${unit}, not ${actual.toLocaleString('en')}. ${advice}` : detail;
}

/** @param {Api['Problem']} refusal */
const changedMeanwhile = ({ namespace, key, detail }) =>
    namespace
        ? `Somebody has changed ${key ?? 'values or rollouts'} meanwhile, in ${namespace}. Nothing was overwritten. Check this page, and try again.`
        : detail;

/** For the other types, the node's text says what is wrong with the user's input. @type {Record<string, (refusal: Api['Problem']) => string>} */
const WORDS = {
    denied: ({ principal, right, namespace, detail }) =>
        right && !principal?.startsWith('token:')
            ? `${principal} needs ${right} on ${namespace === '*' ? 'everything' : namespace}; ask an administrator.`
            : detail,
    'bad-request': ({ detail }) => reworded(detail),
    'breaking-write': ({ detail }) => forConsole(detail),
    conflict: changedMeanwhile,
    'precondition-failed': changedMeanwhile,
    'other-epoch': () => 'The cluster was restored from a backup meanwhile. Check this page, and try again.',
    'limit-exceeded': limitExceeded,
    'too-large': () => 'This is too large for one request. Shorten it, or do it in parts.',
    'no-quorum': () => `${NO_MAJORITY} Nothing was changed, so you can try again. ${IF_IT_LASTS}`,
    'outcome-unknown': () => `It is unknown whether this was saved. ${NO_MAJORITY} Look at the history before you try again.`,
    unavailable: ({ detail }) => `The node cannot do this at the moment. Try again. ${IF_IT_LASTS} They need this: ${detail}`,
    internal: ({ detail }) => `The node has failed. Tell the cluster’s operators, who need this: ${detail}`,
};

/** A refusal by the API; of the type `lost` if no answer of it has arrived. */
export class Problem extends Error {
    /** What a breaking write would break. @type {Api['Findings']} */
    findings = [];

    /** @param {string} type @param {string} text @param {number} [changedAt] in a conflict with a namespace, the revision of its change */
    constructor(type, text, changedAt) {
        super(text);
        this.changedAt = changedAt;
        this.type = type;
    }

    /** @param {Api['Problem']} json */
    static of(json) {
        const type = json.type.replace(/.*:/, '');
        const problem = new Problem(type, WORDS[type]?.(json) ?? json.detail, json.key || json.limit ? undefined : json.actual);
        problem.findings = json.findings ?? [];
        return problem;
    }

    /** @param {number} [status] of something between the browser and the node */
    static lost(status) {
        return new Problem('lost', `The node does not answer${status ? ` (status ${status})` : ''}. Check your network, and that it runs.`);
    }

    /** @param {unknown} error @param {string[]} types */
    static is(error, ...types) {
        return error instanceof Problem && types.includes(error.type);
    }

    /** Whether a write that failed with this may have been committed. @param {unknown} error */
    static isOutcomeUnknown(error) {
        return Problem.is(error, 'lost', 'outcome-unknown', 'internal');
    }
}
