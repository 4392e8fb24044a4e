// What differs between two environments, and copying from one into the draft.
import { h, useState } from '../preact.js';
import { wholeValue } from '../api.js';
import { useApi, useReading } from '../reading.js';
import { Changes, changeRows, movedKeys, sides } from '../changes.js';
import { addToDraft, draft, draftOf, replacedBy, unitsOf } from '../draft.js';
import { listOf, loosely, readList, wholeList } from '../lists.js';
import { hasKeys, hasOwnKeys, trimmed } from '../naming.js';
import { copiedOrder } from '../order.js';
import { useDraftRights } from '../proposals/rights.js';
import { Form, all, badge, button, count, field, go, link, loaded, muted, note, pages, row, submit } from '../ui.js';
import { isHidden, isSealed, keyName } from '../values.js';
import { withInherited } from './inherited.js';
import { nameNotice } from './unknown.js';

/** @param {import('../ui.js').ViewProps} props */
export function Compare({ at }) {
    const { from, to, start } = at;
    const found = useApi('Comparisons', from && to ? 'comparisons' : '', { query: { from, to, start } });
    const known = useReading(JSON.stringify([from, to]), from && to ? () => Promise.all([from, to].map(hasKeys)) : undefined);
    /** @param {Api['Comparisons']} page */
    const pairs = (page) => [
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
    ];
    return all(
        h('h1', null, 'Compare'),
        h(
            Form,
            // The address trims the source, unless it exists as it is: then its keys can be copied out.
            { onSubmit: (given) => go('compare', { from: given.from, to: trimmed(given.to) }) },
            row(
                field('Source', { name: 'from', defaultValue: from, required: true, placeholder: 'staging' }),
                field('Target', { name: 'to', defaultValue: to, required: true, placeholder: 'prod' }),
                submit('Compare'),
            ),
        ),
        from && to
            ? loaded(known, ([hasSource, hasTarget]) =>
                  hasSource
                      ? [
                            nameNotice(to, false),
                            !hasTarget &&
                                found.data &&
                                note('warn', `The target ${to} is unknown: it has no keys. Check the name, or save a copy to create it.`),
                            loaded(found, pairs),
                        ]
                      : note('bad', `The source ${from} does not exist, or has no keys that you may read. Check the name.`),
              )
            : h('p', { class: 'empty' }, 'Name two namespaces. Those below them are compared too.'),
    );
}

/** Says why a namespace has no keys to copy, if it has none. @param {string} name */
const lackOf = async (name) => !(await hasOwnKeys(name)) && ((await hasKeys(name)) ? 'has no keys of its own' : 'does not exist');

/** No key has a line break. @param {import('../changes.js').Move} move */
const idOf = ({ keys }) => keys.join('\n') + '\n';

/** @param {{difference: Api['Difference'], lists?: string[], base: string, reveal: import('../values.js').Reveal}} props */
function Pair({ difference, lists, base, reveal }) {
    const { namespace, to: source, sealed, changes: list, moves = [], expiries = [] } = difference;
    const { missing } = useDraftRights([namespace]);
    const [chosen, choose] = useState(/** @type {Set<string>} */ (new Set()));
    const own = draft.use().filter((change) => change.namespace === namespace);
    const drafted = unitsOf(own).length;
    const isDrafted = replacedBy(own);
    const onlyRemoves = list.length > 0 && list.every(({ after }) => after === undefined);
    const lack = useReading(JSON.stringify([source, onlyRemoves]), onlyRemoves ? () => lackOf(source) : undefined).data;
    const obstacle = missing ?? (sealed && 'Sealed values always differ, and cannot be copied');

    const added = new Set(list.filter(({ before }) => before === undefined).map(({ key }) => key));
    /** @param {import('../changes.js').Move} move */
    const presentKeys = ({ keys }) => keys.filter((key) => !added.has(key));

    /** A masked value is fetched whole, so that no mask is copied. */
    async function copy() {
        const keys = list
            .filter((change) => chosen.has(unitOf(change)) && isCopyable(change) && !listOf(lists, change.key))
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
    const dropped = new Map(list.filter(({ after }) => after === undefined).map(({ key }) => [loosely(key), key]));
    /** The items of a list are chosen together, and so is a key with the spelling that it replaces. @param {{key: string}} change */
    const unitOf = ({ key }) => listOf(lists, key) ?? ((added.has(key) && dropped.get(loosely(key))) || key);
    /** @param {Api['Change']} change */
    const isCopyable = ({ after = '' }) => !obstacle && !isSealed(after);
    const temporary = new Set(expiries.filter(({ after }) => after).map(unitOf));
    /** @param {Api['Change']} change */
    function draftMark(change) {
        const { value = null, mask } = own.find(({ key }) => key === change.key) ?? {};
        const isCopied = [value, mask].includes(change.after ?? null);
        return isDrafted(change) && (isCopied ? badge('good', 'copied') : badge('info', 'edited in the draft'));
    }
    /** The source is on the left, as in the form. @param {Api['Change']} change @param {Children} inherited */
    const cells = (change, inherited) => [
        choice(
            unitOf(change),
            all(keyName(change.key), temporary.has(unitOf(change)) && badge('warn', 'temporary'), draftMark(change)),
            !isCopyable(change),
        ),
        ...sides(change, (key) => reveal(key, namespace), [namespace, source], inherited).reverse(),
    ];
    const titles = [`From ${source}`, `To ${namespace}`];
    const others = { changes: [], moves, expiries: expiries.map((each) => ({ ...each, before: each.after, after: each.before })) };
    /** The place of an added key comes with its value. @param {import('../changes.js').Move} move */
    const moved = (move) => (presentKeys(move).length > 0 ? choice(idOf(move), movedKeys(move), Boolean(missing)) : movedKeys(move));
    // Also the rows that are not shown yet.
    const units = [...list.filter(isCopyable).map(unitOf), ...moves.filter((move) => !missing && presentKeys(move).length > 0).map(idOf)];
    /** A list is gone if its first item is. Of a record, the source may lack only some fields. @param {Api['Change']} change */
    const isGone = (change) => change.after === undefined && (lack || [unitOf(change), `${unitOf(change)}[0]`].includes(change.key));
    const written = new Set(list.filter(({ after }) => after !== undefined).map(unitOf));
    const removed = [...new Set(list.filter(isGone).map(unitOf))].filter((unit) => !written.has(unit));
    const isAllChosen = units.length > 0 && units.every((unit) => chosen.has(unit));
    return h(
        'section',
        { class: 'card' },
        h(
            Form,
            { onSubmit: copy },
            h('h2', null, namespace),
            lack && note('warn', `${source} ${lack}, so a copy only removes keys of ${namespace}.`),
            temporary.size > 0 && note('warn', `${source} has ${count(temporary.size, 'temporary value')}, which a copy makes permanent.`),
            row(
                button(isAllChosen ? 'Choose none' : 'Choose all', () => choose(new Set(isAllChosen ? [] : units)), {
                    class: 'small',
                    disabled: units.length === 0,
                }),
                chosen.size > 0 && muted(`${chosen.size} of ${new Set(units).size} chosen`),
            ),
            withInherited(difference, removed, (inherited) => changeRows(titles, list, (change) => cells(change, inherited?.(change)))),
            moves.length + expiries.length > 0 && h(Changes, { difference: others, reveal, moved, titles }),
            row(
                submit('Copy the chosen keys into the draft', chosen.size === 0),
                muted(obstacle),
                drafted > 0 && link(`Review ${count(drafted, 'change')}`, 'draft'),
            ),
        ),
    );
}
