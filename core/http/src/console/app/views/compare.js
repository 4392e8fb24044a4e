// What differs between two environments, and copying from one into the draft.
import { h, useState } from '../preact.js';
import { useApi, wholeValue } from '../api.js';
import { Changes, movedKeys } from '../changes.js';
import { addToDraft, draft, draftOf, unitsOf } from '../draft.js';
import { listOf, readList, wholeList } from '../lists.js';
import { copiedOrder } from '../order.js';
import { useDraftRights } from '../proposals/rights.js';
import { Form, all, badge, button, count, field, go, link, loaded, muted, note, pages, row, submit } from '../ui.js';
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

/** No key has a line break. @param {import('../changes.js').Move} move */
const idOf = ({ keys }) => keys.join('\n') + '\n';

/** @param {{difference: Api['Difference'], lists?: string[], base: string, reveal: import('../values.js').Reveal}} props */
function Pair({ difference, lists, base, reveal }) {
    const { namespace, to: source, sealed, changes: list, moves = [], expiries = [] } = difference;
    const { missing } = useDraftRights([namespace]);
    const [chosen, choose] = useState(/** @type {Set<string>} */ (new Set()));
    const drafted = unitsOf(draft.use().filter((change) => change.namespace === namespace)).length;
    const obstacle = missing ?? (sealed && 'Sealed values always differ, and cannot be copied');

    const added = new Set(list.filter(({ before }) => before === undefined).map(({ key }) => key));
    /** @param {import('../changes.js').Move} move */
    const presentKeys = ({ keys }) => keys.filter((key) => !added.has(key));

    /** A masked value is fetched whole, so that no mask is copied. */
    async function copy() {
        const keys = list
            .filter(({ key }) => chosen.has(key) && !listOf(lists, key))
            .map(async ({ key, after }) =>
                after && isHidden(after) ? { key, value: await wholeValue(source, key), mask: after } : { key, value: after ?? null },
            );
        const wholes = [...chosen]
            .filter((name) => lists?.includes(name))
            .map(async (name) => wholeList(name, await readList(source, name)));
        const values = (await Promise.all([...keys, ...wholes])).flat();
        const copied = new Set([...values.map(({ key }) => key), ...moves.filter((move) => chosen.has(idOf(move))).flatMap(presentKeys)]);
        const order = await copiedOrder(source, namespace, (key) => copied.has(key));
        addToDraft({ namespace, base, seen: draftOf(namespace).filter((change) => change.order) }, [...values, ...order]);
        choose(new Set());
    }

    /** @param {string} unit @param {Children} text @param {boolean} disabled */
    const choice = (unit, text, disabled) =>
        h(
            'label',
            { class: 'choice' },
            h('input', {
                type: 'checkbox',
                disabled,
                checked: chosen.has(unit),
                onChange: () => choose(new Set(chosen.has(unit) ? [...chosen].filter((other) => other !== unit) : [...chosen, unit])),
            }),
            h('div', null, text),
        );
    /** The items of a list are chosen together. @param {Api['Change']} change */
    const unitOf = ({ key }) => listOf(lists, key) ?? key;
    /** @param {Api['Change']} change */
    const isCopyable = ({ after = '' }) => !obstacle && !isSealed(after);
    const temporary = new Set(expiries.filter(({ after }) => after).map(({ key }) => listOf(lists, key) ?? key));
    /** @param {Api['Change']} change */
    const name = (change) =>
        choice(unitOf(change), all(keyName(change.key), temporary.has(unitOf(change)) && badge('warn', 'temporary')), !isCopyable(change));
    /** The place of an added key comes with its value. @param {import('../changes.js').Move} move */
    const moved = (move) => (presentKeys(move).length > 0 ? choice(idOf(move), movedKeys(move), Boolean(missing)) : movedKeys(move));
    // Also the rows that are not shown yet.
    const units = [...list.filter(isCopyable).map(unitOf), ...moves.filter((move) => !missing && presentKeys(move).length > 0).map(idOf)];
    const isAllChosen = units.length > 0 && units.every((unit) => chosen.has(unit));
    return h(
        'section',
        { class: 'card' },
        h(
            Form,
            { onSubmit: copy },
            h('h2', null, namespace),
            temporary.size > 0 && note('warn', `${source} has ${count(temporary.size, 'temporary value')}, which a copy makes permanent.`),
            row(
                button(isAllChosen ? 'Choose none' : 'Choose all', () => choose(new Set(isAllChosen ? [] : units)), {
                    class: 'small',
                    disabled: units.length === 0,
                }),
                chosen.size > 0 && muted(`${chosen.size} of ${new Set(units).size} chosen`),
            ),
            h(Changes, { difference, reveal: (key) => reveal(key, namespace), name, moved, titles: [namespace, source] }),
            row(
                submit('Copy the chosen keys into the draft', chosen.size === 0),
                muted(obstacle),
                drafted > 0 && link(`Review ${count(drafted, 'change')}`, 'draft'),
            ),
        ),
    );
}
