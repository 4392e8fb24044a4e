// Requests to the HTTP API, and the one wait by which all views follow changes.
import { Shared, useEffect, useRef, useState } from './preact.js';
import { currentToken, session, setToken } from './session.js';

const ANSWER_MAX_MILLIS = 40_000;

const PAGE_BYTES = 1_000_000;

/** @param {Api['Rollout']} rollout */
export const isOpen = ({ phase }) => phase === 'running' || phase === 'paused';

/** The API sorts only within a page. */
const ORDERS = {
    /** @param {Api['Pending']} a @param {Api['Pending']} b */
    pending: (a, b) => Date.parse(a.due) - Date.parse(b.due),
    /** @param {Api['Rollout']} a @param {Api['Rollout']} b */
    rollouts: (a, b) => Number(isOpen(b)) - Number(isOpen(a)) || b.revision - a.revision,
};

/** @typedef {{method?: string, query?: Query, body?: unknown, ifMatch?: string}} Options */

/** Counts the changes that views have to read again for. */
export const changes = new Shared(0);

/** The node's `Confab-Connection`, or `lost`. */
export const connection = new Shared('ready');

/** Those of the last write, such as that it is not backed up. */
export const warnings = new Shared(/** @type {string[]} */ ([]));

/** The position of the user's last write, since a load balancer may choose a node that is behind. @type {string | undefined} */
let written;

/** Whether a view shows an old answer because its last request was lost. */
let hasMissed = false;

/** A refusal by the API; of the type `lost` if no answer of it has arrived. */
export class Problem extends Error {
    /** @param {string} type @param {string} detail @param {number} [changedAt] in a conflict with a namespace, the revision of its change */
    constructor(type, detail, changedAt) {
        super(detail);
        this.changedAt = changedAt;
        this.type = type;
    }

    /** @param {Api['Problem']} json */
    static of(json) {
        const isGrant = json.right && !json.principal?.startsWith('token:');
        return new Problem(
            json.type.replace(/.*:/, ''),
            isGrant
                ? `${json.principal} needs ${json.right} on ${json.namespace === '*' ? 'everything' : json.namespace}; ask an administrator.`
                : json.detail,
            json.key ? undefined : json.actual,
        );
    }

    /** @param {unknown} error @param {string[]} types */
    static is(error, ...types) {
        return error instanceof Problem && types.includes(error.type);
    }
}

/** @param {Query} query */
export function queryText(query) {
    const pairs = Object.entries(query).flatMap(([name, values]) => [values ?? []].flat().map((value) => [name, String(value)]));
    return new URLSearchParams(pairs).toString();
}

/**
 * Sends a request. Secrets in its answer are masked, except those of the key in the parameter `reveal`.
 * @template {keyof Api} T
 * @param {T} _answer the name of the answer's schema in openapi.yaml
 * @param {string} path below /v1, with a dash for each name that is in the query
 * @param {Options} options
 * @returns {Promise<Api[T]>}
 */
export async function send(_answer, path, options = {}) {
    const isList = (path === 'rollouts' || path === 'pending') && !options.body;
    const answer = await (isList ? readPages(path, options.query) : request(path, options));
    if (answer.outcome) {
        warnings.set(answer.warnings ?? []);
    }
    return answer;
}

/** These lists hold values, so a node may have room for only a part. @param {keyof typeof ORDERS} list @param {Query} [query] */
async function readPages(list, query) {
    const items = [];
    let page;
    do {
        page = await request(list, { query: { ...query, pageBytes: PAGE_BYTES, after: page?.next } });
        items.push(...page[list]);
    } while (page.next);
    return { ...page, [list]: items.sort(ORDERS[list]) };
}

/** @param {string} path @param {Options} options */
async function request(path, { query, body, method = body ? 'POST' : 'GET', ifMatch }) {
    const asked = session.value;
    const headers = {
        Authorization: `Bearer ${await currentToken()}`,
        'Content-Type': 'application/json',
        ...(ifMatch && { 'If-Match': `"${ifMatch}"` }),
    };
    const url = `../v1/${path}?${queryText({ masked: true, atLeast: written, ...query })}`;
    const response = await fetch(url, {
        method,
        headers,
        body: JSON.stringify(body),
        credentials: 'omit',
        signal: AbortSignal.timeout(ANSWER_MAX_MILLIS),
    }).catch(() => undefined);
    const json = await response
        ?.text()
        .then(parse)
        .catch(() => undefined);
    if (!response || !json || (!response.ok && !json.detail)) {
        throw new Problem(
            'lost',
            `The node does not answer${response ? ` (status ${response.status})` : ''}. Check your network, and that it runs.`,
        );
    } else if (response.ok) {
        connection.set(response.headers.get('Confab-Connection') ?? 'ready');
        return json;
    }
    written = undefined; // it may be from before a restore
    if (response.status === 401 && asked === session.value) {
        setToken('', `The node refused your token: ${json.detail}. Log in again, or tell the node’s administrator.`);
    }
    throw Problem.of(json);
}

/** Adds `keysInOrder` to an answer with values, since an object puts names that are numbers first. @param {string} text */
function parse(text) {
    const json = JSON.parse(text);
    if (json.namespace && json.values) {
        const prefixed = text.replace(/"([^"\\]*(?:\\.[^"\\]*)*"(\s*:)?)/g, (string, rest, colon) => (colon ? `"_${rest}` : string));
        json.keysInOrder = Object.keys(JSON.parse(prefixed)._values).map((name) => name.slice(1));
    }
    return json;
}

/** Lets all views read again. @param {string} [position] of a write that they must show */
export function refresh(position) {
    written = position ?? written;
    changes.set(changes.value + 1);
}

/** @param {number} millis */
export const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/**
 * Waits for changes until the signal ends it. A hidden tab does not, since all tabs share six connections.
 * @param {string | undefined} after a position from before the views have read
 * @param {AbortSignal} signal
 */
export async function follow(after, signal) {
    while (!signal.aborted) {
        try {
            if (!document.hidden) {
                const activity = await send('Activity', 'activity', {
                    query: { after, wait: hasMissed || connection.value !== 'ready' ? '0s' : '20s' },
                });
                after = activity.position;
                if (activity.changed || hasMissed) {
                    hasMissed = false;
                    refresh();
                }
            }
        } catch {
            connection.set('lost');
            after = undefined;
        }
        await pause(1000);
    }
}

/**
 * @template T
 * @typedef {{data?: T, error?: Error, reveal: (key: string, namespace?: string) => void}} Answer
 */

/**
 * Reads, and reads again after each change, one request at a time.
 * @template {keyof Api} T
 * @param {T} answer
 * @param {string} path empty to read nothing
 * @param {Options & {everyMillis?: number, dependsOn?: unknown}} options with `everyMillis` for what changes without a commit, and
 *   `dependsOn` for what is too costly to read after each one
 * @returns {Answer<Api[T]>}
 */
export function useApi(answer, path, options = {}) {
    const id = JSON.stringify([path, options]);
    const [revealed, setRevealed] = useState({ id: '', query: {} });
    const reveal = revealed.id === id ? revealed.query : undefined;
    const ask = () => send(answer, path, { ...options, query: { ...options.query, ...reveal } });
    return {
        ...useReading(id, path ? ask : undefined, { ...options, variant: reveal }),
        reveal: (key, namespace) => setRevealed({ id, query: { reveal: key, revealIn: namespace } }),
    };
}

/**
 * As `useApi`, for a function that may make several requests.
 * @template T
 * @param {string} id of what is read
 * @param {(() => Promise<T>) | undefined} ask
 * @param {{everyMillis?: number, dependsOn?: unknown, variant?: unknown}} options another `variant` is read while the old answer stays
 * @returns {{data?: T, error?: Error}}
 */
export function useReading(id, ask, options = {}) {
    const [state, setState] = useState(/** @type {{id: string, data?: T, error?: Error}} */ ({ id: '' }));
    const latest = useRef({});
    useEffect(() => {
        const run = (latest.current = { wanted: 0 });
        const read = async () => {
            if (!ask || run.wanted++ > 0) {
                return;
            }
            const result = await ask().then(
                (data) => ({ data }),
                (error) => ({ error }),
            );
            if (latest.current === run) {
                const isStale = run.wanted > 1;
                const isLost = 'error' in result && Problem.is(result.error, 'lost', 'unavailable');
                if (isLost) {
                    connection.set('lost');
                }
                hasMissed ||= isLost;
                setState((old) => (isLost && old.id === id && old.data ? old : { id, ...result }));
                run.wanted = 0;
                if (isStale) {
                    read();
                }
            }
        };
        const timer = options.everyMillis && setInterval(() => document.hidden || read(), options.everyMillis);
        if (!options.dependsOn) {
            changes.addEventListener('change', read);
        }
        read();
        return () => {
            latest.current = {};
            clearInterval(timer);
            changes.removeEventListener('change', read);
        };
    }, [id, options.variant]);
    return state.id === id ? state : {};
}

/** Returns the grant that the user lacks to write there, if any. @param {string[]} namespace */
export function useMissingGrant(namespace) {
    return useApi('MissingRight', 'rights', { query: { namespace, right: 'WRITE' } }).data?.missing;
}

/** Returns the stored text of a key, which the user has asked for. @param {string} namespaceName @param {string} keyName */
export async function wholeValue(namespaceName, keyName) {
    return (await send('Key', 'keys/-/-', { query: { namespaceName, keyName, reveal: keyName } })).value;
}
