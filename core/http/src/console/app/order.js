// The order that a namespace gets when keys are copied into it.
import { send } from './api.js';
import { Problem } from './problem.js';
import { draftOf } from './draft.js';
import { withPlaces } from './places.js';

/**
 * Returns the change that gives the copied keys their places from the source, if one is needed.
 * @param {string} source @param {string} target @param {(key: string) => boolean} isCopied
 */
export async function copiedOrder(source, target, isCopied) {
    const [from, to] = await Promise.all([readOrder(source), readOrder(target)]);
    const drafted = draftOf(target).find((change) => change.order);
    if (!(from.ordered || to.ordered || drafted)) {
        return [];
    }
    const before = drafted?.order ?? to.keysInOrder;
    const order = withPlaces(before, from.keysInOrder, isCopied);
    const present = new Set(before);
    const moves = order.filter((key) => present.has(key)).some((key, i) => key !== before[i]);
    return moves || order.length > before.length ? [{ key: '', value: '', order, moves: moves || drafted?.moves }] : [];
}

/** @param {string} namespaceName */
export const readOrder = (namespaceName) =>
    send('Namespace', 'namespaces/-', { query: { namespaceName } }).catch((error) =>
        Problem.is(error, 'not-found') ? { ordered: false, keysInOrder: /** @type {string[]} */ ([]) } : Promise.reject(error),
    );
