// Formats the keys that a node has not taken: those that are hidden, and those that wait for a restart.
import { count } from '../ui.js';

const NAMES_MAX = 5;
const NEEDS_RESTART = 'needs a restart';

/** @param {string[]} all */
export function names(all) {
    const sorted = [...new Set(all)].sort();
    return sorted.slice(0, NAMES_MAX).join(', ') + (sorted.length > NAMES_MAX ? ` and ${sorted.length - NAMES_MAX} more` : '');
}

/** @param {string} cause @param {string} name */
export function hider(cause, name) {
    return name ? `the ${cause} ${name}` : 'a layer that you may not read';
}

/** @param {string[]} all the names of nodes and clients */
function counted(all) {
    const clients = all.filter((name) => name.endsWith(' (client)')).length;
    const nodes = all.length - clients;
    return [nodes > 0 && count(nodes, 'node'), clients > 0 && count(clients, 'client')].filter(Boolean).join(' and ');
}

/** Returns one sentence for each cause. @param {Api['Hidden'][]} hidden */
export function hiddenWarnings(hidden) {
    return [...new Set(hidden.map(({ cause }) => cause))].map((cause) => {
        const own = hidden.filter((each) => each.cause === cause);
        const keys = [...new Set(own.flatMap((each) => Object.keys(each.keys)))];
        const hiders = own.flatMap((each) => Object.values(each.keys).map((name) => hider(cause, name)));
        const nodes = new Set(own.flatMap((each) => each.nodes));
        return `${names(keys)} ${keys.length === 1 ? 'is' : 'are'} hidden by ${names(hiders)} on ${counted([...nodes])}: ${names([...nodes])}.`;
    });
}

/** By the marks of `RestartMark`. @param {string} bean */
export function restartState(bean) {
    if (!mayHelp(bean)) {
        return 'does not take it';
    }
    if (isProgramDown(bean)) {
        return 'was not reloaded';
    }
    return bean.endsWith(' (possibly)') ? 'may need a restart' : NEEDS_RESTART;
}

/** @param {Api['Restart']} restart */
export function restartDetails({ namespace, key, bean }) {
    const needsRestart = restartState(bean) === NEEDS_RESTART;
    return needsRestart ? `${bean} takes ${key} of ${namespace} only at the start` : `${key} of ${namespace}: ${bean}`;
}

/** @param {string} bean */
function isProgramDown(bean) {
    return bean.endsWith(' (its reload command finds no running program)');
}

/** @param {string} bean */
function mayHelp(bean) {
    return !bean.endsWith(' (a restart does not help)');
}

/** Quarkus reports a hidden key among the restarts too. @param {Api['Hidden'][]} hidden @param {string} node @param {Api['Restart']} restart */
export function isAmongHidden(hidden, node, { namespace, key, bean }) {
    return (
        !mayHelp(bean) && hidden.some((each) => each.namespace === namespace && Object.hasOwn(each.keys, key) && each.nodes.includes(node))
    );
}
