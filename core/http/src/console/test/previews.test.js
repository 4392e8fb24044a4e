// Previews, history and comparisons show all that an application can notice of a write.
import assert from 'node:assert/strict';
import { after, afterEach, before, beforeEach, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';

const cluster = new Cluster();
let browser;
let person;

const store = (namespace, values) => cluster.api(`PATCH namespaces/${namespace}`, { values });
const stored = async (namespace) => (await cluster.api(`GET namespaces/${namespace}`)).values;
const field = (label) => person.page.getByRole('textbox', { name: label, exact: true });

async function save() {
    await person.open('draft');
    await person.save();
    await person.sees('Saved as');
}

describe('previews', { timeout: 900_000 }, () => {
    before(async () => {
        await cluster.start(1);
        browser = await startBrowser();
    });

    beforeEach(async () => {
        person = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token('root')}`);
    });

    afterEach(async () => {
        await person.page.close();
        assert.deepEqual(person.errors, []);
    });

    after(() => Promise.all([browser?.close(), cluster.stop()]));

    test('finishes a value of one line with Enter, and adds a line with Shift+Enter or a button', async () => {
        await store('enter', { host: 'db1', keys: 'a', touch: 'a', 'hosts[0]': 'a' });
        await person.open('browse?ns=enter');
        await person.click('Edit host');
        await field('Value').fill('db2');
        await person.page.keyboard.press('Enter');
        await person.sees('1 change here');
        await person.click('Edit hosts');
        await field('hosts[0]').fill('b');
        await person.page.keyboard.press('Enter');
        await person.click('Edit keys');
        await person.sees('Shift+Enter');
        await person.inspect('enter');
        for (const key of ['End', 'Shift+Enter', 'b', 'Enter', 'c']) {
            await field('Value').press(key);
        }
        await person.click('Add to the draft', 'Edit touch', 'Add a line');
        await person.page.keyboard.type('b');
        await person.click('Add to the draft');
        await save();
        assert.deepEqual(await stored('enter'), { host: 'db2', keys: 'a\nb\nc', touch: 'a\nb', 'hosts[0]': 'b' });
    });

    test('numbers the items of a list by their indexes', async () => {
        await store('numbers', { 'hosts[0]': 'alpha', 'hosts[1]': 'beta', 'hosts[3]': 'gamma' });
        await person.open('browse?ns=numbers');
        await person.sees('gamma');
        const { nodes } = await (await person.page.context().newCDPSession(person.page)).send('Accessibility.getFullAXTree');
        const markers = nodes.filter(({ role }) => role?.value === 'ListMarker').map(({ name }) => name.value.trim());
        assert.deepEqual(markers, ['0.', '1.', '3.']);
    });

    test('shows white space at the ends and invisible characters, and warns of them behind a mask', async () => {
        await store('unseen', { host: 'db1', name: 'a b', password: 'old' });
        for (const [key, text] of Object.entries({ host: ' db2\n', name: 'a b\u200b\u00a0c\u202ed  ', password: 'hunter2\n' })) {
            await person.open('browse?ns=unseen');
            await person.edit(key, text);
        }
        await person.sees('The value of password has white space at an end');
        const signs = await person.page.locator('.unseen').evaluateAll((marks) => marks.map((mark) => mark.dataset.sign));
        assert.deepEqual(signs, ['·', '↵', 'U+200B', 'U+00A0', 'U+202E', '·×2']);
        await person.inspect('unseen');
    });
});
