// Edits a list into the draft: its items are changed, added, removed and moved.
import { h, useLayoutEffect, useRef } from '../preact.js';
import { useApi } from '../reading.js';
import { addToDraft, replacedBy } from '../draft.js';
import { itemsOf, readList, wholeList } from '../lists.js';
import { Dialog, NOT_BLANK, button, field, muted, note, row } from '../ui.js';
import { ENTER_HINT, isSealed, valueArea, withDots } from '../values.js';

/**
 * @typedef {import('../lists.js').Value & {rest: string, isOptional?: boolean, isCleared?: boolean}} Field with the key under which it was read
 * @typedef {import('./key.js').Origin & {name: string, layer?: string, items: Field[][]}} ListEdit without a layer if the list is new
 */

/** Returns the list as the draft would leave it. @param {import('./key.js').Origin} origin @param {string} name @param {string} layer */
export async function beginListEdit(origin, name, layer) {
    const isDrafted = replacedBy(origin.seen);
    const stored = itemsOf(name, await readList(layer, name)).flat();
    const drafted = origin.seen.flatMap(({ key, value, mask }) =>
        value === null ? [] : [{ key, value, mask: mask ?? stored.find((old) => old.key === key && old.value === value)?.mask }],
    );
    const items = itemsOf(name, [...stored.filter((old) => !isDrafted(old)), ...drafted]);
    return {
        ...origin,
        name,
        layer,
        items: items.flatMap((item) => (item[0].index < 0 ? splitText(item[0]) : [/** @type {Field[]} */ (item)])),
    };
}

/** A list that is one text has its items between commas. A comma in a placeholder does not count. @param {Field} text @returns {Field[][]} */
function splitText(text) {
    const parts = isSealed(text.mask ?? '') ? [text.value] : (text.value.match(/(?:\$\{[^}]*}|[^,])+/g) ?? []);
    const mask = text.mask && parts.length > 1 ? '<hidden>' : text.mask;
    return parts.flatMap((part) => (part.trim() ? [[{ ...text, value: part.trim(), mask }]] : []));
}

/** @param {{edit: ListEdit, isTyped: boolean, onChange: (edit: ListEdit) => void, onClose: () => void}} props */
export function ListEditor({ edit, isTyped, onChange, onClose }) {
    const { name, layer, items } = edit;
    const query = { namespaceName: edit.namespace, name: name.trim() };
    const namesake = useApi('StoredList', !layer && query.name ? 'lists/-' : '', { query }).data?.values ?? {};
    const body = useRef(/** @type {HTMLDivElement | null} */ (null));
    /** Selects what gets the focus after the next render, since the cards change under it. */
    const nextFocus = useRef('');
    useLayoutEffect(() => {
        /** @type {HTMLElement | null | undefined} */ (nextFocus.current ? body.current?.querySelector(nextFocus.current) : null)?.focus();
        nextFocus.current = '';
    }, [items]);
    /** @param {number} at @param {number} removed @param {Field[][]} added */
    const splice = (at, removed, ...added) => onChange({ ...edit, items: [...items.slice(0, at), ...added, ...items.slice(at + removed)] });

    /** @param {string} selector @param {() => void} action */
    function focusAfter(selector, action) {
        nextFocus.current = selector;
        action();
    }

    /** @param {Field} own @param {number} i */
    function input(own, i) {
        const label = `${name}[${i}]${own.rest}`;
        /** @param {string} value */
        function set(value) {
            const isOptional = own.isOptional && own.rest !== '';
            const typed = { ...own, value, mask: undefined, isOptional, isCleared: value === '' && own.value !== '' };
            const item = items[i].map((each) => (each === own ? typed : each));
            splice(i, 1, item);
        }
        /** @param {string} path */
        const remove = (path) => () => focusAfter(`.card:nth-child(${i + 1}) textarea`, () => splice(i, 1, without(items[i], path)));
        const ending = innerItems(items[i], own).filter((path) => items[i].filter(({ rest }) => rest.startsWith(path)).at(-1) === own);
        return [
            valueArea(label, own.mask ? '' : own.value, set, {
                rows: !own.mask && own.value.includes('\n') ? 4 : 1,
                placeholder: own.isCleared && isDropped(items[i], own) ? 'Removed if left empty' : withDots(own.mask ?? ''),
            }),
            own.mask && !isSealed(own.mask) && button('Show', () => set(own.value), { class: 'small', 'aria-label': `Show ${label}` }),
            ending.length > 0 && row(ending.map((path) => button(`Remove ${name}[${i}]${path}`, remove(path), { class: 'small' }))),
        ];
    }

    const cards = items.map((item, i) => {
        /** @param {string} text @param {string} focus @param {() => void} action */
        const control = (text, focus, action, disabled = false) =>
            button(text, () => focusAfter(focus, action), { class: 'small', disabled, 'aria-label': `${text} item ${i}` });
        const last = items.length - 1;
        return h(
            'div',
            { class: 'card' },
            item.map((own) => input(own, i)),
            row(
                control('Move up', moveButton(i > 1 ? 'up' : 'down', i - 1), () => splice(i - 1, 2, item, items[i - 1]), i === 0),
                control('Move down', moveButton(i + 1 < last ? 'down' : 'up', i + 1), () => splice(i, 2, items[i + 1], item), i === last),
                control('Remove', i < last ? `[aria-label="Remove item ${i}"]` : '[name=add]', () => splice(i, 1)),
            ),
        );
    });
    // What is left untouched is not saved.
    const blank = (items.at(-1) ?? [{ rest: '' }]).map(({ rest }) => ({ key: '', rest, value: '', isOptional: true }));
    const add = () => focusAfter(`.card:nth-child(${items.length + 1}) textarea`, () => splice(items.length, 0, blank));
    return h(
        Dialog,
        {
            title: layer ? name : 'Add a list',
            action: 'Add to the draft',
            isTyped,
            onClose,
            onSubmit: () => addToDraft(edit, listChanges(edit)),
        },
        !layer &&
            field('Name', {
                required: true,
                pattern: NOT_BLANK.pattern,
                value: name,
                onInput: (event) => onChange({ ...edit, name: event.currentTarget.value }),
            }),
        Object.keys(namesake).length > 0 && note('warn', `${query.name} exists here already. This replaces all of it.`),
        h(
            'div',
            { ref: body },
            cards,
            muted(ENTER_HINT),
            row(button('Add an item', add, { name: 'add' }), muted('For other fields, edit as YAML.')),
        ),
    );
}

/** @param {'up' | 'down'} direction @param {number} i */
const moveButton = (direction, i) => `[aria-label="Move ${direction} item ${i}"]`;

/** Returns the items of inner lists that a field is in, such as `.allow[1]`. A map has no `[0]`. @param {Field[]} item @param {Field} own */
const innerItems = (item, own) =>
    [...own.rest.matchAll(/\[\d+]/g)]
        .filter(({ index }) => item.some(({ rest }) => rest.startsWith(`${own.rest.slice(0, index)}[0]`)))
        .map((found) => own.rest.slice(0, found.index) + found[0]);

/** Removes an item of an inner list, and closes the gap. @param {Field[]} item @param {string} path @returns {Field[]} */
function without(item, path) {
    const list = path.slice(0, path.lastIndexOf('['));
    /** @param {string} rest */
    const indexOf = (rest) => (rest.startsWith(`${list}[`) ? parseInt(rest.slice(list.length + 1)) : -1);
    const isOnly = !item.some(({ rest }) => indexOf(rest) > 0);
    const first = item.find(({ rest }) => rest.startsWith(path));
    return item.flatMap((own) => {
        const index = indexOf(own.rest);
        if (index === indexOf(path)) {
            return isOnly && own === first ? { ...own, rest: list, value: '', mask: undefined, isCleared: false } : [];
        }
        return index > indexOf(path) ? { ...own, rest: own.rest.replace(`${list}[${index}]`, () => `${list}[${index - 1}]`) } : own;
    });
}

/** @param {Field[]} item @param {Field} own */
const isDropped = (item, own) => !own.value && (own.isCleared || own.isOptional) && innerItems(item, own).includes(own.rest);

/** Leaves out the inner items that were cleared, and the new fields that were left empty. @param {Field[]} item @returns {Field[]} */
function withoutBlanks(item) {
    const blank = item.find((own) => isDropped(item, own));
    return blank ? withoutBlanks(without(item, blank.rest)) : item.filter(({ value, isOptional }) => value || !isOptional);
}

/** An empty list is an empty text, as in files. @param {ListEdit} edit */
export function listChanges({ namespace, name, layer, items }) {
    const list = layer ? name : name.trim();
    const filled = items.map(withoutBlanks).filter((item) => item.length > 0);
    const values = filled.flatMap((item, i) =>
        item.map(({ key: readAs, rest, value, mask }) => {
            const key = `${list}[${i}]${rest}`;
            if (mask && isSealed(mask) && (key !== readAs || layer !== namespace)) {
                throw new Error(`A sealed value cannot move to ${key}. Type it again.`);
            }
            return { key, value, mask };
        }),
    );
    return wholeList(list, values.length > 0 ? values : [{ key: list, value: '' }]);
}
