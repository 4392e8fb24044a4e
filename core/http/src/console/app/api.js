// Requests to the HTTP API.
import { Shared } from './preact.js';
import { setConnection } from './contact.js';
import { Problem } from './problem.js';
import { currentToken, ofUser, session, setToken } from './session.js';

const ANSWER_MAX_MILLIS = 40_000;

const PAGE_BYTES = 1_000_000;

/** More than one action of a user commits. */
const OWN_REVISIONS_MAX = 10;

/** @param {Api['Rollout']} rollout */
export const isOpen = ({ phase }) => phase === 'running' || phase === 'paused';

/** The API sorts only within a page. */
const ORDERS = {
    /** @param {Api['Pending']} a @param {Api['Pending']} b */
    pending: (a, b) => Date.parse(a.due) - Date.parse(b.due),
    /** @param {Api['Rollout']} a @param {Api['Rollout']} b */
    rollouts: (a, b) => Number(isOpen(b)) - Number(isOpen(a)) || b.revision - a.revision,
};

/** @typedef {{method?: string, query?: Query, body?: unknown, ifMatch?: string, answerMaxMillis?: number}} Options */

/** Counts the changes that views have to read again for. */
export const changes = new Shared(0);

/** Those of the last write, such as that it is not backed up. */
export const warnings = ofUser(/** @type {string[]} */ ([]));

/** Those of the user's last writes. */
export const ownRevisions = ofUser(/** @type {number[]} */ ([]));

/** The position of the user's last write, since a load balancer may choose a node that is behind. */
const written = ofUser(/** @type {string | undefined} */ (undefined));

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
    if (answer.outcome === 'committed') {
        ownRevisions.set([...ownRevisions.value, answer.revision].slice(-OWN_REVISIONS_MAX));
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
async function request(path, { query, body, method = body ? 'POST' : 'GET', ifMatch, answerMaxMillis = ANSWER_MAX_MILLIS }) {
    const login = session.value.token;
    const headers = {
        Authorization: `Bearer ${await during(login, currentToken())}`,
        'Content-Type': 'application/json',
        ...(ifMatch && { 'If-Match': `"${ifMatch}"` }),
    };
    const url = `../v1/${path}?${queryText({ masked: true, atLeast: written.value, ...query })}`;
    const answered = fetch(url, {
        method,
        headers,
        body: JSON.stringify(body),
        credentials: 'omit',
        signal: AbortSignal.timeout(answerMaxMillis),
    }).catch(() => undefined);
    const json = await during(
        login,
        answered.then((arrived) => arrived?.text().then(parse)).catch(() => undefined),
    );
    const response = await answered;
    if (!response || !json || (!response.ok && !json.detail)) {
        setConnection('lost');
        throw Problem.lost(response?.status);
    } else if (response.ok) {
        setConnection(response.headers.get('Confab-Connection') ?? 'ready');
        return json;
    }
    written.set(undefined); // it may be from before a restore
    if (response.status === 401) {
        setToken('', `The node refused your token: ${json.detail}. Log in again, or tell the node’s administrator.`);
    }
    throw Problem.of(json);
}

/**
 * Never completes if that login has ended meanwhile. So no answer reaches the next user, and no action goes on with their token.
 * @template T @param {string} login its token @param {Promise<T>} step @returns {Promise<T>}
 */
const during = (login, step) => step.then((result) => (login === session.value.token ? result : new Promise(() => {})));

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
    written.set(position ?? written.value);
    changes.set(changes.value + 1);
}

/** Returns the stored text of a key, which the user has asked for. @param {string} namespaceName @param {string} keyName */
export async function wholeValue(namespaceName, keyName) {
    return (await send('Key', 'keys/-/-', { query: { namespaceName, keyName, reveal: keyName } })).value;
}
