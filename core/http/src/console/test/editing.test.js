// What is stored is what the person saw in the preview, and nothing that they typed disappears without a question.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { after, afterEach, before, beforeEach, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';
import { RandomEditor } from './random-editor.js';

const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1);
const SEEDS = Number(process.env.CONSOLE_SEEDS ?? 3);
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

describe('editing', { timeout: 1_800_000 }, () => {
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

    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
        test(`keeps the rule through random steps, with the seed ${seed}`, () => new RandomEditor(person, cluster, seed).run(12));
    }

    test('changes only the line ends that the person touches', async () => {
        await store('ends', { text: 'a\r\nb\nc\rd\ne' });
        await person.open('browse?ns=ends');
        await person.click('Edit text');
        for (const key of ['Control+Home', 'x', 'ArrowDown', 'Delete', 'Control+End', 'Enter']) {
            await field('Value').press(key);
        }
        await person.click('Add to the draft');
        await save();
        assert.deepEqual(await stored('ends'), { text: 'xa\r\nbc\rd\ne\r\n' });
    });

    test('warns of a placeholder in a password, and escapes it', async () => {
        await store('syntax', { password: 'old' });
        await person.open('browse?ns=syntax');
        await person.edit('password', 'k9${Tz}4w');
        await person.sees('which readers take for a placeholder');
        await person.open('browse?ns=syntax');
        await person.click('Edit password');
        await person.fill('Value', 'k9${Tz}4w');
        await person.page.getByLabel('It has no placeholder').check();
        await person.click('Add to the draft');
        await save();
        assert.deepEqual(await stored('syntax'), { password: 'k9$${Tz}4w' });
    });

    test('asks before an older text replaces a change in the draft', async () => {
        await store('twice', { k: 'old' });
        await person.open('text?ns=twice');
        await person.fill('Its own values', 'k: text');
        await person.open('browse?ns=twice');
        await person.edit('k', 'field');
        await person.click('twice as yaml');
        await person.answer(/another change of k/, false, () => person.click('Add to the draft'));
        await save();
        assert.deepEqual(await stored('twice'), { k: 'field' });
    });

    test('asks before an older text brings back an item that the draft has removed', async () => {
        await store('shorter', { 'h[0]': 'a', 'h[1]': 'b' });
        await person.open('text?ns=shorter');
        await person.fill('Its own values', 'h: [a, b, c]');
        await person.open('browse?ns=shorter');
        await person.click('Edit h', 'Remove item 1', 'Add to the draft', 'Review and save', 'shorter as yaml');
        await person.answer(/another change of h\./, false, () => person.click('Add to the draft'));
    });

    test('numbers the lines of a text, keeps its comments after a refusal, and says if only those changed', async () => {
        await cluster.api('PATCH namespaces', { namespaces: { noted: { values: { size: '1' }, rules: { size: 'type=integer' } } } });
        const comments = '# why\n'.repeat(40);
        await person.open('text?ns=noted');
        await person.fill('Its own values', `${comments}size: 1`);
        await person.click('Add to the draft');
        await person.sees('No value has changed');
        await person.fill('Its own values', `${comments}size: @`);
        await person.click('Add to the draft');
        await person.sees('line 41');
        await person.page.locator('textarea').press('Control+End');
        await person.page.waitForFunction(() => {
            const [numbers, text] = document.querySelector('.numbered').children;
            return numbers.textContent.endsWith('\n41') && text.scrollTop > 0 && numbers.scrollTop === text.scrollTop;
        });
        await person.inspect('text-numbers');
        await person.fill('Its own values', `${comments}size: big`);
        await person.click('Add to the draft', 'Back to the text');
        assert.equal(await person.page.locator('textarea').inputValue(), `${comments}size: big`);
        assert.doesNotMatch(await person.text(), /older values/);
        await person.fill('Its own values', `${comments}size: 2`);
        await person.click('Add to the draft');
        await save();
        assert.deepEqual(await stored('noted'), { size: '2' });
    });

    test('adds items to a list that was emptied', async () => {
        await store('emptied', { 'h[0]': 'a' });
        await person.open('browse?ns=emptied');
        await person.click('Edit h', 'Remove item 0', 'Add to the draft');
        await save();
        await person.open('browse?ns=emptied');
        await person.control('Add items h').waitFor();
        await person.inspect('emptied');
        await person.click('Add items h', 'Add an item');
        await field('h[0]').fill('b');
        await person.click('Add to the draft');
        await person.sees('in the draft[0] b');
        await save();
        assert.deepEqual(await stored('emptied'), { 'h[0]': 'b' });
    });

    test('shows an added item in the row of its list alone, and says that an added list exists', async () => {
        await store('added', { 'h[0]': 'a' });
        await person.open('browse?ns=added');
        await person.click('Add a key');
        await field('Key').fill('h[1]');
        await field('Value').fill('b');
        await person.click('Add to the draft');
        await person.sees('in the draft[1] b');
        assert.equal(await person.page.locator('.entries tbody tr').count(), 1);
        await person.click('Add a list');
        await field('Name').fill('h');
        await person.sees('h exists here already');
    });

    test('says that a new key exists as a list or in another spelling', async () => {
        await store('spelled', { 'h[0]': 'a', 'pool.max-size': '5', 'errors.404': 'gone' });
        await person.open('browse?ns=spelled');
        await person.click('Add a key');
        await field('Key').fill('h');
        await person.sees('h exists here already, as a list');
        await field('Key').fill('errors');
        await person.page.locator('dialog .note').waitFor({ state: 'detached' });
        await field('Key').fill('pool.maxSize');
        await field('Value').fill('6');
        await person.sees('pool.maxSize exists here already, as pool.max-size');
        await person.inspect('second-spelling');
        await person.click('Add to the draft', 'Review and save');
        await person.sees('is a second spelling of pool.max-size');
        await person.open('browse?ns=spelled');
        await person.click('Edit pool.maxSize', 'Use that spelling');
        await person.sees('pool.max-size exists here already. This replaces its value.');
        await person.click('Add to the draft');
        await save();
        assert.deepEqual(await stored('spelled'), { 'h[0]': 'a', 'pool.max-size': '6', 'errors.404': 'gone' });
    });

    test('copies a key or a list over its other spelling', async () => {
        await store('camel', { 'pool.maxSize': '6', 'myHosts[0]': 'b' });
        await store('kebab', { 'pool.max-size': '1' });
        await store('kebab/app', { 'pool.max-size': '5', 'my-hosts[0]': 'a' });
        await person.open('compare?from=camel&to=kebab/app');
        for (const name of ['pool.maxSize', 'myHosts[0]']) {
            await person.page.getByRole('checkbox', { name }).check();
        }
        assert.ok(await person.page.getByRole('checkbox', { name: 'pool.max-size' }).isChecked());
        await person.inspect('compare-spellings');
        await person.click('Copy the chosen keys into the draft');
        await person.page.getByRole('link', { name: /^Review \d+ changes/ }).click();
        await person.sees('pool.maxSizenone6');
        await person.inspect('draft-spellings');
        assert.doesNotMatch(await person.text(), /inherits|turns the text/);
        await save();
        assert.deepEqual(await stored('kebab/app'), await stored('camel'));
    });

    test('removes items of inner lists, also those that were cleared', async () => {
        const allow = { 'r[0].allow[0]': 'a', 'r[0].allow[1]': 'b', 'r[0].allow[2]': 'c', 'r[0].allow[3]': '' };
        const to = { 'r[0].to[0].host': 'x', 'r[0].to[0].port': '1', 'r[0].to[1].host': 'y' };
        await store('inner', { ...allow, ...to, 'r[1].allow[0]': 'd', 'r[1].allow[1]': 'e', 'r[1].errors[404]': 'gone' });
        await person.open('browse?ns=inner');
        await person.click('Edit r', 'Remove r[0].allow[0]', 'Remove r[0].to[0]', 'Add an item');
        await field('r[0].allow[0]').fill('');
        await field('r[2].allow[1]').fill('f');
        await person.click('Remove r[1].allow[1]', 'Remove r[1].allow[0]');
        assert.equal(await person.control('Remove r[1].errors[404]').count(), 0);
        await field('r[0].allow[0]').scrollIntoViewIfNeeded();
        await person.inspect('inner-list');
        await person.click('Add to the draft');
        await save();
        assert.deepEqual(await stored('inner'), {
            'r[0].allow[0]': 'c',
            'r[0].allow[1]': '',
            'r[0].to[0].host': 'y',
            'r[1].allow': '',
            'r[1].errors[404]': 'gone',
            'r[2].allow[0]': 'f',
        });
    });

    test('points to the list editor if a text moves a masked item', async () => {
        await store('records', { 'db[0].password': 'one', 'db[1].password': 'two' });
        await person.open('text?ns=records');
        await person.fill('Its own values', 'db: [{password: <hidden-2>}]');
        await person.click('Add to the draft');
        await person.sees('discard this text and use Edit in the row of the list');
        await person.inspect('text-moved-mask');
        await person.answer(/Discard/, true, () => person.click('Discard this text'));
        await person.click('Edit db', 'Remove item 0', 'Add to the draft');
        await save();
        assert.deepEqual(await stored('records'), { 'db[0].password': 'two' });
    });

    test('moves records with their secrets, overrides a list whole, and saves it for a time', async () => {
        await store('lists', { 'db[0].host': 'a', 'db[0].password': 'hunter2', 'db[1].host': 'b', 'errors[404]': 'gone' });
        await person.open('browse?ns=lists/app');
        await person.control('Override errors[404]').waitFor();
        await person.inspect('lists');
        await person.click('Override db', 'Move down item 0', 'Add an item');
        await field('db[2].host').fill('c');
        assert.equal(await field('db[1].password').inputValue(), '');
        await person.inspect('list');
        await person.click('Add to the draft', 'Review and save');
        await person.page.getByLabel('For a time').check();
        await save();
        assert.deepEqual(await stored('lists/app'), {
            'db[0].host': 'b',
            'db[1].host': 'a',
            'db[1].password': 'hunter2',
            'db[2].host': 'c',
        });
        await person.open('pending');
        await person.click('End now');
        await person.sees('db[0].hostbnone', 'db[2].hostcnone');
    });

    test('masks the secrets of a list again when it is edited a second time', async () => {
        await store('again', { 'db[0].host': 'a', 'db[0].password': 'hunter2' });
        await person.open('browse?ns=again');
        await person.click('Edit db');
        await field('db[0].host').fill('b');
        await field('db[0].password').fill('rotated');
        await person.click('Add to the draft', 'Edit db');
        assert.deepEqual([await field('db[0].host').inputValue(), await field('db[0].password').inputValue()], ['b', '']);
        await person.click('Add to the draft');
        await save();
        assert.deepEqual(await stored('again'), { 'db[0].host': 'b', 'db[0].password': 'rotated' });
    });

    for (const [ns, name, values, label, secret] of [
        ['first-secret', 'urls', { 'urls[0]': 'ftp://a' }, 'urls[0]', 'ftp://u:hunter2@a'],
        ['like-the-user', 'db', { 'db[0].password': 'old', 'db[0].user': 'admin' }, 'db[0].password', 'admin'],
        ['no-list', 'url', { url: 'ftp://a' }, 'Value', 'ftp://u:hunter2@a'],
    ]) {
        test(`masks a typed password at the second edit: ${ns}`, async () => {
            await store(ns, values);
            await person.open(`browse?ns=${ns}`);
            await person.click(`Edit ${name}`);
            await field(label).fill(secret);
            await person.click('Add to the draft', `Edit ${name}`);
            assert.equal(await field(label).inputValue(), '');
            await person.page
                .locator('dialog')
                .getByRole('button', { name: /^(Show|Begin with)/ })
                .click();
            assert.equal(await field(label).inputValue(), secret);
        });
    }

    test('saves the list of a text whole, but never with a secret that has changed behind its mask', async () => {
        await store('masks', { 'db[0].host': 'first', 'db[0].password': 'hunter2' });
        const edit = async (old, host, [key, value]) => {
            await person.open('text?ns=masks');
            await person.fill('Its own values', (await person.page.locator('textarea').inputValue()).replace(old, host));
            await cluster.api(`PUT keys/masks/${encodeURIComponent(key)}`, value);
            await person.click('Add to the draft');
        };
        await edit('first', 'second', ['db[1].host', 'late']);
        await person.click('Compare my draft with the new values');
        await person.sees('db[0].hostfirstsecond');
        await save();
        assert.deepEqual(await stored('masks'), { 'db[0].host': 'second', 'db[0].password': 'hunter2', 'db[1].host': 'late' });
        await edit('second', 'third', ['db[0].password', 'other']);
        await person.sees('db[0].password was changed after you began');
    });

    test('refuses an item that was typed with the dots of a mask, instead of keeping the old one', async () => {
        await store('dots', { 'urls[0]': 'ftp://u:hunter2@old' });
        await person.open('text?ns=dots');
        await person.fill('Its own values', 'urls: ["ftp://u:••••••@new"]');
        await person.click('Add to the draft');
        await person.sees('urls[0] has a mask in it');
    });

    test("warns of a parent's rule before it saves", async () => {
        await cluster.api('PATCH namespaces', { namespaces: { capped: { rules: { size: 'type=integer max=50' } } } });
        await store('uncapped', { size: 51 });
        await person.open('compare?from=uncapped&to=capped/app');
        await person.click('Choose all', 'Copy the chosen keys into the draft', 'Review 1 change');
        await person.sees(/size in capped.app breaks a rule of capped/);
    });

    test('warns of temporary values in a comparison', async () => {
        await store('sale/a', { size: 1 });
        await store('shop/a', { size: 2, same: 'x' });
        for (const key of ['sale/a/banner', 'sale/a/same', 'shop/a/size']) {
            await cluster.api(`PUT keys/${key}?expiresAfter=1h`, 'x');
        }
        await person.open('compare?from=sale&to=shop');
        await person.sees('sale/a has 2 temporary values, which a copy makes permanent.');
        assert.equal(await person.page.getByRole('checkbox', { name: 'temporary' }).count(), 1);
        await person.inspect('compare-temporary');
    });

    test('copies a list whole, as a rollout', async () => {
        await store('source', { 'hosts[0]': 'a', 'hosts[1]': 'ftp://u:hunter2@b' });
        await store('target', { 'hosts[0]': 'x', 'hosts[1]': 'y', 'hosts[2]': 'z' });
        await person.open('compare?from=source&to=target');
        await person.page.getByRole('checkbox', { name: 'hosts[0]' }).check();
        await person.click('Copy the chosen keys into the draft', 'Review 1 change');
        await person.page.getByLabel('As a rollout').check();
        await person.page.getByLabel('To a share of requests').check();
        await person.fill('Steps', '50%');
        await person.save();
        await person.click('Promote', 'Confirm');
        await person.sees(/^Rollout \S+promoted/);
        assert.deepEqual(await stored('target'), await stored('source'));
    });

    test('keeps sealed items in their places', async () => {
        const publicKey = Buffer.from(generateKeyPairSync('x25519').publicKey.export({ format: 'jwk' }).x, 'base64url').toString('base64');
        await cluster.api('PUT sealing/vault', { publicKey });
        await store('vault', { 'pins[0]': '1', 'pins[1]': '2' });
        const earlier = await stored('vault');
        await person.open('browse?ns=vault');
        await person.click('Edit pins', 'Move up item 1', 'Add to the draft');
        await person.sees('A sealed value cannot move');
        await person.click('Move up item 1', 'Remove item 1', 'Add to the draft');
        await save();
        assert.deepEqual(await stored('vault'), { 'pins[0]': earlier['pins[0]'] });
    });

    test('names the other half of a commit, and undoes it whole', async () => {
        for (const broker of ['old', 'new']) {
            await cluster.api('PATCH namespaces', { namespaces: { orders: { values: { broker } }, billing: { values: { broker } } } });
        }
        await store('billing', { later: 'stays' });
        await person.open('history?ns=orders');
        await person.click('Roll back to before this');
        await person.sees('which also changed billing');
        await person.page.getByRole('link', { name: /Undo revision \d+ whole/ }).click();
        await person.click('Undo');
        await person.sees('Saved as');
        assert.deepEqual([await stored('orders'), await stored('billing')], [{ broker: 'old' }, { broker: 'old', later: 'stays' }]);
    });

    test('goes on after any address and any answer', async () => {
        await store('alive', { marker: 1 });
        const views =
            'browse search text draft arrival history difference rollback undo compare rollouts rollout pending cluster access constructor'.split(
                ' ',
            );
        const visitAll = async (query) => {
            for (const view of views) {
                await person.open(view + query);
                await person.page.locator('.loading').first().waitFor({ state: 'detached' });
            }
        };
        await visitAll('');
        await person.open('history');
        await person.sees('lacks its parameter ns');
        await person.page.route(/\/v1\/(?!caller)/, (route) => route.fulfill({ json: {} }));
        await visitAll('?ns=alive&id=1&revision=1&to=1&from=%');
        await person.open('history?ns=alive');
        await person.sees('This cannot be shown');
        await person.page.unrouteAll();
        await person.open('browse?ns=alive');
        await person.sees('marker');
    });

    test('gives a boolean a switch and a choice a menu', async () => {
        await store('choices', { on: 'false', level: 'info', free: 'x' });
        const rules = { on: 'type=boolean', level: 'one-of=info,"a, \\"b\\"",off', 'lev*': 'one-of=debug,"a, \\"b\\"",info' };
        await cluster.api('PUT schemas/choices', { rules: { ...rules, free: 'description="not type=boolean or one-of=a,b"' } });
        await person.open('browse?ns=choices');
        await person.click('Edit on');
        await person.page.getByRole('switch', { name: 'Value' }).check();
        await person.inspect('switch');
        await person.click('Add to the draft', 'Edit level');
        await person.page.getByRole('combobox').selectOption('a, "b"');
        assert.deepEqual((await person.page.locator('option').allTextContents()).sort(), ['a, "b"', 'info']);
        await person.inspect('menu');
        await person.click('Type a value');
        assert.equal(await field('Value').inputValue(), 'a, "b"');
        await person.click('Add to the draft');
        await person.edit('free', 'y');
        await save();
        assert.deepEqual(await stored('choices'), { on: 'true', level: 'a, "b"', free: 'y' });
    });
});
