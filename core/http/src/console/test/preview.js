// Reads a preview from the page, and checks that it is all that has changed.
import assert from 'node:assert/strict';

/** Returns each changed key with its new value, and the moves. */
export async function readPreview(person) {
    await person.sees('accept this');
    const more = person.page.locator('.more');
    while (await more.count()) {
        await more.first().click();
    }
    const changes = await person.page.locator('.changes tbody tr').evaluateAll((rows) =>
        rows.map((row) => {
            const after = [...row.querySelectorAll('.new > code, .line:not(.old) > code')].map((code) => code.textContent);
            return [row.cells[0].querySelector('code').textContent, after.length > 0 ? after.join('') : undefined];
        }),
    );
    const moves = await person.page.locator('.moves tbody tr').evaluateAll((rows) =>
        rows.map(({ cells }) => ({
            keys: [...cells[0].querySelectorAll('code')].map((code) => code.textContent),
            follows: cells[1].querySelector('code')?.textContent,
        })),
    );
    return { changes, moves };
}

/** Takes the state of a namespace before and after a write: its `values`, and its `keys` in their order. */
export function assertShown({ changes, moves }, before, after) {
    const changed = [...new Set([...before.keys, ...after.keys])].filter((key) => before.values[key] !== after.values[key]);
    assert.deepEqual(changes.sort(), changed.map((key) => [key, after.values[key]?.replace('"hunter2"', '••••••')]).sort());

    const moved = moves.flatMap(({ keys }) => keys);
    const order = before.keys.filter((key) => key in after.values && !moved.includes(key));
    for (const { keys, follows } of moves) {
        order.splice(order.indexOf(follows) + 1, 0, ...keys);
    }
    // without a stored order, new keys are sorted in
    assert.deepEqual(
        order,
        after.keys.filter((key) => after.ordered || order.includes(key)),
    );
}
