// The values that a namespace gets from its lower layers once its own are removed.
import { h } from '../preact.js';
import { send } from '../api.js';
import { Problem } from '../problem.js';
import { useReading } from '../reading.js';
import { afterName, isInList } from '../lists.js';
import { all, muted, some } from '../ui.js';
import { value, withDots } from '../values.js';
import { useLayers } from './layers.js';

/** Each takes a request for each layer. Further rows say only "none". */
const NAMES_MAX = 50;

const ITEMS_MAX = 20;

/** @typedef {(change: Api['Change']) => Children} Inherited the new value of a row, if it is an inherited one */

/**
 * Calls `show` at once, and again when the layers are read. A list is shown in its first row.
 * @param {Api['Difference']} difference @param {string[]} names of the keys and lists that it removes whole
 * @param {(inherited?: Inherited) => Children} show
 */
export const withInherited = (difference, names, show) =>
    names.length > 0 ? h(WithInherited, { key: difference.namespace, difference, names: names.slice(0, NAMES_MAX), show }) : show();

/** @param {{difference: Api['Difference'], names: string[], show: (inherited: Inherited) => Children}} props */
function WithInherited({ difference: { namespace, changes }, names, show }) {
    const { layers } = useLayers({ ns: namespace });
    const lower = layers.slice(layers.indexOf(namespace) + 1);
    const { data } = useReading(JSON.stringify([lower, names]), () => Promise.all(names.map((name) => findInLayers(lower, name))));
    const rows = names.map((name) => changes.filter(({ key }) => isInList(name, key)));
    // A key that is written in another spelling inherits nothing.
    const byRow = new Map(rows.map((own, i) => [own[0]?.key, own.every(({ after }) => after === undefined) && data?.[i]]));
    return all(
        show(({ key }) => {
            const found = byRow.get(key);
            return found && all(muted(`${namespace} then inherits from ${found.namespace}:`), valuesOf(found));
        }),
    );
}

/** Leaves out the layers that the user may not read. @param {string[]} layers @param {string} name */
async function findInLayers(layers, name) {
    for (const namespaceName of layers) {
        const stored = await send('StoredList', 'lists/-', { query: { namespaceName, name } }).catch((error) =>
            Problem.is(error, 'denied', 'not-found', 'bad-request') ? undefined : Promise.reject(error),
        );
        if (stored && Object.keys(stored.values).length > 0) {
            return stored;
        }
    }
}

/** A secret stays masked; its own layer's page shows it. @param {Api['StoredList']} list */
function valuesOf({ name, values }) {
    /** @param {[string, string]} entry */
    const line = ([key, text]) =>
        h(
            'div',
            null,
            afterName(name, key) && `${afterName(name, key)} `,
            value(key, withDots(text), () => {}),
        );
    return some(Object.entries(values), ITEMS_MAX, 'value', (shown) => shown.map(line));
}
