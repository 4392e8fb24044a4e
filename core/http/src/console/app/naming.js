// The names of namespaces as people type and paste them, and whether such a namespace exists.
import { useLayoutEffect } from './preact.js';
import { send } from './api.js';
import { Problem } from './problem.js';
import { useReading } from './reading.js';
import { address, loaded } from './ui.js';

/** Removes what nobody sees in a title: blanks around each segment, and slashes at the ends or in a row. @param {string} name */
export const trimmed = (name) =>
    name
        .split('/')
        .map((segment) => segment.replace(/^[\s\u200b\u2060]+|[\s\u200b\u2060]+$/g, ''))
        .filter(Boolean)
        .join('/');

/** @param {Promise<boolean>} answer */
const falseIfAbsent = (answer) =>
    answer.catch((error) => (Problem.is(error, 'not-found', 'denied', 'bad-request') ? false : Promise.reject(error)));

/** @param {string} name */
const hasChildren = async (name) => (await send('Tree', 'tree', { query: { in: name } })).branches.length > 0;

/** @param {string} namespaceName */
export const hasOwnKeys = (namespaceName) =>
    falseIfAbsent(send('Entries', 'entries/-', { query: { namespaceName } }).then(({ keys }) => keys > 0));

/** Whether the user may read a key at or below that name. @param {string} name */
export const hasKeys = async (name) => (await hasChildren(name)) || hasOwnKeys(name);

/** Also true for a namespace whose keys were all removed, since it has a history. @param {string} name */
export const exists = async (name) =>
    (await hasKeys(name)) || falseIfAbsent(send('Namespace', 'namespaces/-', { query: { namespaceName: name } }).then(() => true));

/** @param {string} name */
const meant = async (name) => (name === trimmed(name) || (await exists(name)) ? name : trimmed(name));

/**
 * Shows a view, or goes on to the address with trimmed names. A namespace that exists under an untrimmed name keeps it.
 * @param {{view: string, at: Record<string, string>, children?: Children}} props
 */
export function TrimmedAddress({ view, at, children }) {
    /** @type {[string, string[]][]} */
    const given = (view === 'compare' ? ['from', 'to'] : ['ns', 'layers'])
        .filter((parameter) => at[parameter])
        .map((parameter) => [parameter, parameter === 'layers' ? at.layers.split(',') : [at[parameter]]]);
    const isOdd = given.some(([, names]) => names.some((name) => name !== trimmed(name)));
    async function resolve() {
        const pairs = given.map(async ([parameter, names]) => [parameter, (await Promise.all(names.map(meant))).join()]);
        return address(view, { ...at, ...Object.fromEntries(await Promise.all(pairs)) });
    }
    const here = address(view, at);
    const { data: target, error } = useReading(here, isOdd ? resolve : undefined);
    useLayoutEffect(() => {
        if (target && target !== here) {
            location.replace(target);
        }
    }, [target]);
    return loaded({ data: !isOdd || target === here || undefined, error }, () => children);
}
