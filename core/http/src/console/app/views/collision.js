// Both versions of what two users have changed in one list or order, of which the draft takes one.
import { h } from '../preact.js';
import { useReading } from '../reading.js';
import { draft, itemTexts, setDraft, undoneBy } from '../draft.js';
import { itemsOf, readList, replacedList } from '../lists.js';
import { withMasks } from '../masks.js';
import { all, button, focusPage, loaded, muted, note, row, some, table } from '../ui.js';
import { keyName, value, withDots } from '../values.js';

const ROWS_MAX = 30;

/** @typedef {import('../draft.js').Change} Change */

/** @param {{unit: Change[]}} props a list or an order that undoes a change of somebody else */
export function Collision({ unit }) {
    const [{ namespace, base, collision = { causes: [], theirs: [] } }, ...values] = unit;
    const list = replacedList(unit[0]);
    const subject = list ? `the list ${list}` : 'the order of keys';
    const authors = [...new Set(undoneBy(unit).flatMap((cause) => cause.authors))];
    const versions = [unit, collision.theirs];
    const shown = useReading(JSON.stringify(versions), async () => (list ? differingItems(list, versions) : differingKeys(versions)));
    /** @param {string} text @param {Change[]} changes */
    function choice(text, changes) {
        function take() {
            setDraft([...draft.value.filter((change) => !unit.includes(change)), ...changes.map((change) => ({ ...change, base }))]);
            focusPage();
        }
        return button(text, take, { 'aria-label': `${text}: ${subject} in ${namespace}` });
    }
    return note(
        'warn',
        `You and ${authors.join(' and ')} changed ${subject} in ${namespace}, and that cannot be merged. `,
        collision.isKept
            ? 'You keep your version, which may undo their change.'
            : 'Your version may undo their change. Choose one to go on.',
        row(
            loaded(shown, (cells) =>
                table(['Yours', 'Theirs'], [cells.map((lines) => (lines.length > 0 ? some(lines, ROWS_MAX, 'key', all) : muted('none')))]),
            ),
        ),
        row(
            !collision.isKept && choice('Keep mine', [{ ...unit[0], collision: { ...collision, isKept: true } }, ...values]),
            choice('Take theirs', collision.isStored ? [] : collision.theirs),
        ),
    );
}

/** Returns the lines of both orders, from the first key that differs to the last. @param {Change[][]} versions */
function differingKeys(versions) {
    const [mine, theirs] = versions.map(([{ order = [] }]) => order);
    const differs = mine.map((key, i) => key !== theirs[i]);
    return [mine, theirs].map((keys) =>
        keys.slice(differs.indexOf(true), differs.lastIndexOf(true) + 1).map((key) => h('div', null, keyName(key))),
    );
}

/** Returns the lines of the items that differ, with masks for secrets. @param {string} list @param {Change[][]} versions */
async function differingItems(list, versions) {
    const [[{ namespace }]] = versions;
    const stored = new Map((await readList(namespace, list)).map((each) => [each.key, each]));
    const [mine, theirs] = versions.map((changes) => itemTexts(list, changes));
    /** @param {Change} change */
    function line({ key, value: text, mask }) {
        const masked = mask ?? (stored.get(key)?.value === text ? stored.get(key)?.mask : undefined);
        return h(
            'div',
            null,
            keyName(key),
            ' ',
            value(key, masked ? withDots(masked) : (text ?? ''), () => {}),
        );
    }
    const masked = await Promise.all(
        versions.map((changes) =>
            withMasks(
                namespace,
                changes.filter((change) => change.value !== null),
            ),
        ),
    );
    return masked.map((changes) => itemsOf(list, changes).flatMap((fields, i) => (mine[i] === theirs[i] ? [] : fields.map(line))));
}
