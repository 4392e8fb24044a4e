// The draft's values on a namespace's page. They come from a dry run, since only the node knows which of them to mask.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { draft, unitsOf } from '../draft.js';
import { afterName, isInList, listOf, replacedList } from '../lists.js';
import { all, badge, muted, some } from '../ui.js';
import { value } from '../values.js';
import { transaction, withBase } from '../writes.js';

const ITEMS_MAX = 20;

/** @typedef {import('../draft.js').Change} Change */

/** @param {string} ns @param {Api['Entries']} [page] */
export function useDrafted(ns, page) {
    const entries = page?.entries ?? [];
    const drafted = draft.use().filter((change) => change.namespace === ns);
    const values = drafted.filter((change) => !change.order);
    /** The lists that have a row. The draft may make one of a key. */
    const lists = [...(page?.lists ?? []), ...values.flatMap((change) => replacedList(change) ?? [])].filter((list) =>
        entries.some(({ key }) => isInList(list, key)),
    );
    const body = transaction(withBase(values, ''));
    const tried = useApi('Tried', values.some((change) => change.value !== null) ? 'transactions' : '', { query: { dryRun: true }, body });
    const [difference] = tried.data?.differences ?? [];
    const texts = new Map(difference?.changes.map(({ key, after }) => [key, difference.sealed ? '<sealed>' : after]));

    /** A value that equals the stored one is in no difference. @param {Change} change */
    function shown({ key }) {
        const isTried = tried.data?.accepted || texts.size > 0;
        const text = texts.get(key) ?? (isTried ? entries.find((entry) => entry.layer === ns && entry.key === key)?.value : undefined);
        return text === undefined ? muted(isTried ? 'unchanged' : '…') : value(key, text, tried.reveal);
    }

    /** Shows what the draft makes of one key or list. @param {Change[]} own @param {string} [list] */
    function preview(own, list) {
        const written = own.filter((change) => change.value !== null);
        /** @param {Change} change */
        const item = (change) => h('div', null, list && change.key !== list && `${afterName(list, change.key)} `, shown(change));
        return h(
            'div',
            { class: 'drafted' },
            badge('info', 'in the draft'),
            written.length > 0 ? some(written, ITEMS_MAX, 'value', (part) => all(part.map(item))) : muted('removed'),
        );
    }

    /** What the draft writes to keys and lists that have no row on the page. @param {string} [filter] */
    const withoutRow = (filter = '') =>
        unitsOf(values)
            .map((own) => ({ own, list: replacedList(own[0]) }))
            .filter(({ own }) => own.some((change) => change.value !== null && change.key.toLowerCase().includes(filter.toLowerCase())))
            .filter(({ own, list }) => !entries.some(({ key }) => (list ? isInList(list, key) : key === own[0].key)))
            .filter(({ own, list }) => list || !listOf(lists, own[0].key));

    return { drafted, lists, preview, withoutRow };
}
