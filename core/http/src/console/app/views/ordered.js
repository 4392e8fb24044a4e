// The keys of all layers in the order in which an application gets them.
import { useApi } from '../reading.js';
import { link, loaded, some, table } from '../ui.js';
import { keyName, value } from '../values.js';

const ROWS_MAX = 50;

/** @param {{at: Record<string, string>, layer?: string[], unreadableLayers: string[]}} props */
export function OrderedKeys({ at: { ns, filter = '', layers }, layer, unreadableLayers }) {
    const found = useApi('LayeredValues', 'layers/-', { query: { namespaceName: ns, layer, without: unreadableLayers } });
    return loaded(found, ({ values, keysInOrder }) => {
        const matching = [...keysInOrder.entries()].filter(([, key]) => key.toLowerCase().includes(filter.toLowerCase()));
        /** @param {[number, string]} entry */
        const cells = ([i, key]) => [
            i + 1,
            link(keyName(key), 'browse', { ns, filter: key, layers }),
            value(key, values[key], found.reveal),
        ];
        return some(matching, ROWS_MAX, 'key', (shown) => table(['Place', 'Key', 'Value'], shown.map(cells), 'There is no such key.'));
    });
}
