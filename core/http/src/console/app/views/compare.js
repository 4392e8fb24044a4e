// What differs between two environments, and copying from one into the draft.
import { h, useState } from '../preact.js';
import { useApi, useMissingGrant, wholeValue } from '../api.js';
import { Changes } from '../changes.js';
import { addToDraft, draft, unitsOf } from '../draft.js';
import { listOf, readList, wholeList } from '../lists.js';
import { Form, all, count, field, go, link, loaded, muted, note, pages, row, submit } from '../ui.js';
import { isHidden, isSealed, keyName } from '../values.js';

/** @param {import('../ui.js').ViewProps} props */
export function Compare({ at }) {
    const { from, to, start } = at;
    const found = useApi('Comparisons', from && to ? 'comparisons' : '', { query: { from, to, start } });
    return all(
        h('h1', null, 'Compare'),
        h(
            Form,
            { onSubmit: (given) => go('compare', { from: given.from.replace(/\/$/, ''), to: given.to.replace(/\/$/, '') }) },
            row(
                field('Source', { name: 'from', defaultValue: from, required: true, placeholder: 'staging' }),
                field('Target', { name: 'to', defaultValue: to, required: true, placeholder: 'prod' }),
                submit('Compare'),
            ),
        ),
        from && to
            ? loaded(found, (page) => [
                  page.differences.length === 0 && note('good', 'Both have the same values.'),
                  page.differences.map((difference) =>
                      h(Pair, {
                          key: difference.namespace,
                          difference,
                          lists: page.lists?.[difference.namespace],
                          base: page.position,
                          reveal: found.reveal,
                      }),
                  ),
                  pages('compare', at, 'start', page.next),
              ])
            : h('p', { class: 'empty' }, 'Name two namespaces. Those below them are compared too.'),
    );
}

/** @param {{difference: Api['Difference'], lists?: string[], base: string, reveal: import('../values.js').Reveal}} props */
function Pair({ difference, lists, base, reveal }) {
    const { namespace, to: source, sealed, changes: list } = difference;
    const missing = useMissingGrant([namespace]);
    const [chosen, choose] = useState(/** @type {string[]} */ ([]));
    const drafted = unitsOf(draft.use().filter((change) => change.namespace === namespace)).length;
    const obstacle = missing ?? (sealed && 'Sealed values always differ, and cannot be copied');

    /** A masked value is fetched whole, so that no mask is copied. */
    async function copy() {
        const keys = list
            .filter(({ key }) => chosen.includes(key) && !listOf(lists, key))
            .map(async ({ key, after }) =>
                after && isHidden(after) ? { key, value: await wholeValue(source, key), mask: after } : { key, value: after ?? null },
            );
        const wholes = chosen.filter((name) => lists?.includes(name)).map(async (name) => wholeList(name, await readList(source, name)));
        addToDraft({ namespace, base }, (await Promise.all([...keys, ...wholes])).flat());
        choose([]);
    }

    /** The items of a list are chosen together. @param {Api['Change']} change */
    const name = ({ key, after = '' }, unit = listOf(lists, key) ?? key) =>
        h(
            'label',
            null,
            h('input', {
                type: 'checkbox',
                disabled: Boolean(obstacle) || isSealed(after),
                checked: chosen.includes(unit),
                onChange: () => choose(chosen.includes(unit) ? chosen.filter((other) => other !== unit) : [...chosen, unit]),
            }),
            keyName(key),
        );
    return h(
        'section',
        { class: 'card' },
        h(
            Form,
            { onSubmit: copy },
            h('h2', null, namespace),
            h(Changes, { difference, reveal: (key) => reveal(key, namespace), name, titles: [namespace, source] }),
            row(
                submit('Copy the chosen keys into the draft', chosen.length === 0),
                muted(obstacle),
                drafted > 0 && link(`Review ${count(drafted, 'change')}`, 'draft'),
            ),
        ),
    );
}
