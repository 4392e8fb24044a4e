// A draft changes only what its author changed, and its page offers only what can work.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { after, afterEach, before, beforeEach, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';

const COMPARE = 'Compare my draft with the new values';
const cluster = new Cluster({ proposals: 'proposals' });
let browser;
let bob;

const store = (namespace, values) => cluster.api(`PUT namespaces/${namespace}`, { values });
const stored = async (namespace) => (await cluster.api(`GET namespaces/${namespace}`)).values;
const hosts = (...items) => Object.fromEntries(items.map((item, i) => [`hosts[${i}]`, item]));
const keys = (names) => Object.fromEntries([...names].map((name) => [name, '1']));
const field = (label) => bob.page.getByRole('textbox', { name: label, exact: true });
const hasFocus = (locator) => locator.and(bob.page.locator(':focus')).waitFor();
const sentForces = () => [...new Set(bob.answers.flatMap(({ url }) => new URL(url).searchParams.getAll('force')))];

async function typeText(ns, edited, format) {
    await bob.open(`text?ns=${ns}&format=${format}`);
    await bob.fill('Its own values', edited(await bob.page.locator('textarea').inputValue()));
}

async function editText(ns, edited, format = 'properties') {
    await typeText(ns, edited, format);
    await bob.click('Add to the draft');
    await bob.sees('Discard the draft');
}

const choose = (name) => bob.page.getByRole('button', { name }).click();

/** Returns the text of my version and of theirs. */
async function versions() {
    const cells = bob.page.locator('.note td');
    await cells.first().waitFor();
    return (await cells.allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());
}

async function save() {
    await bob.save();
    await bob.sees('Saved as');
}

describe('drafts', { timeout: 900_000 }, () => {
    before(async () => {
        await cluster.start(1);
        browser = await startBrowser();
        await cluster.confab('access grant user:bob --everything ADMIN');
    });

    beforeEach(async () => {
        bob = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token('bob')}`);
    });

    afterEach(async () => {
        await bob.page.close();
        assert.deepEqual(bob.errors, []);
    });

    after(() => Promise.all([browser?.close(), cluster.stop()]));

    test('keeps the item that a colleague has appended, and says whose value it overwrites', async () => {
        await store('both', { ...hosts('a', 'b'), size: '1' });
        await bob.open('browse?ns=both');
        await bob.click('Edit hosts');
        await field('hosts[0]').fill('x');
        await bob.click('Add to the draft');
        await bob.edit('size', '2');
        await store('both', { ...hosts('a', 'b', 'c'), size: '3' });
        await bob.click(COMPARE);
        await bob.sees('accept this');
        const text = await bob.text();
        await save();
        assert.deepEqual(await stored('both'), { ...hosts('x', 'b', 'c'), size: '2' });
        assert.match(text, /size\s+Overwrites the change of user:root/);
        assert.equal(text.match(/user:root/g).length, 1);
    });

    test('keeps a secret that was rotated behind its mask, and names who changed the same item', async () => {
        const db = (first, host, password) => ({
            'db[0].password': first,
            'db[1].host': 'between',
            'db[2].host': host,
            'db[2].password': password,
            'db[2].token': 'same-token',
        });
        await store('secret', db('hunter2', 'two', 'hunter3'));
        await editText('secret', (text) => text.replace('two', 'mine').replace(/(?<=2].password=).*/, 'typed-one'));
        await store('secret', db('rotated', 'hers', 'rotated-too'));
        await bob.click(COMPARE);
        await bob.sees('You and user:root changed the list db', 'accept this');
        const masked = (host) => `db[2].host ${host} db[2].password •••••• db[2].token ••••••`;
        assert.deepEqual(await versions(), [masked('mine'), masked('hers')]);
        assert.doesNotMatch(await bob.text(), /rotated|hunter|typed-one|same-token/);
        await bob.inspect('merged');
        await choose('Keep mine');
        await save();
        assert.deepEqual(await stored('secret'), db('rotated', 'mine', 'typed-one'));
    });

    const allow = (...names) => Object.fromEntries(names.map((name, i) => [`routes[0].allow[${i}]`, name]));
    const backends = (...pairs) =>
        Object.fromEntries(
            pairs.flatMap((pair, i) => ['host', 'port'].map((name, j) => [`routes[0].to[${i}].${name}`, pair.split(':')[j]])),
        );
    const routes = (inner, more = {}) => ({
        'routes[0].id': 'admin',
        'routes[0].uri': 'http://admin',
        ...inner,
        'routes[0].order': '1',
        'routes[0].path': '/admin',
        'routes[0].timeout': '5s',
        'routes[1].id': 'shop',
        'routes[1].uri': 'http://shop',
        ...more,
    });
    const asText = (values) => () =>
        Object.entries(values)
            .map(([key, value]) => `${key}=${value}\n`)
            .join('');
    const everybody = allow('alice', 'carol', 'dave');

    for (const [i, [name, base, his, hers, choice]] of [
        ['removes the first and she the last', everybody, allow('carol', 'dave'), allow('alice', 'carol'), 'Take theirs'],
        ['removes the last and she the first', everybody, allow('alice', 'carol'), allow('carol', 'dave'), 'Keep mine'],
        ['appends and she removes', everybody, allow('alice', 'carol', 'dave', 'erin'), allow('alice', 'carol'), 'Keep mine'],
        ['sets a port and she swaps', backends('a:1', 'b:2'), backends('a:9', 'b:2'), backends('b:2', 'a:1'), 'Take theirs'],
    ].entries()) {
        test(`offers both versions of a record with an inner list: he ${name}`, async () => {
            await store(`inner${i}`, routes(base));
            await editText(`inner${i}`, asText(routes(his, { 'routes[2].id': 'his' })));
            await store(`inner${i}`, routes(hers));
            await bob.click(COMPARE);
            await bob.sees(/accept this|Refused/);
            assert.match(await bob.text(), /You and user:root changed the list routes/);
            assert.ok(await bob.control('Save').isDisabled());
            await choose(choice);
            await bob.page.reload();
            await bob.sees('accept this');
            assert.equal((await bob.text()).includes('You keep your version'), choice === 'Keep mine');
            await save();
            assert.deepEqual(await stored(`inner${i}`), routes(choice === 'Keep mine' ? his : hers, { 'routes[2].id': 'his' }));
        });
    }

    test('keeps their order if both have appended to a list', async () => {
        await store('appended', { ...hosts('a', 'b'), ...keys('xy') });
        await editText('appended', (text) => text.replace(/^( *- )"?b"?\n/m, '$&$1his\n'), 'yaml');
        await store('appended', { y: '1', ...hosts('a', 'b', 'hers'), x: '1' });
        await bob.click(COMPARE);
        await bob.sees('accept this');
        assert.doesNotMatch(await bob.text(), /user:root|change their order/);
        await save();
        assert.deepEqual(await cluster.keys('appended'), ['y', ...Object.keys(hosts('a', 'b', 'hers', 'his')), 'x']);
    });

    test('puts an appended record behind the whole of theirs', async () => {
        const route = (i, name) => ({ [`routes[${i}].name`]: name, [`routes[${i}].port`]: '1', [`routes[${i}].hosts[0]`]: name });
        await store('records', route(0, 'a'));
        await editText('records', (text) => `${text}  - {name: his, port: 1, hosts: [his]}\n`, 'yaml');
        await store('records', { ...route(0, 'a'), ...route(1, 'hers') });
        await bob.click(COMPARE);
        await bob.sees('accept this');
        await save();
        assert.deepEqual(await cluster.keys('records'), Object.keys({ ...route(0, 'a'), ...route(1, 'hers'), ...route(2, 'his') }));
    });

    test('warns only while the draft undoes their change', async () => {
        await store('ended', hosts('a', 'b'));
        await editText('ended', asText(hosts('a', 'his')));
        await store('ended', hosts('a', 'hers'));
        await bob.click(COMPARE);
        await bob.sees('You and user:root');
        await editText('ended', asText(hosts('first', 'his')));
        await bob.sees('You and user:root');
        await bob.open('browse?ns=ended');
        await bob.click('Edit hosts', 'Add an item');
        await field('hosts[1]').fill('hers');
        await field('hosts[2]').fill('his');
        await bob.click('Add to the draft', 'Review and save');
        await bob.sees('accept this');
        assert.doesNotMatch(await bob.text(), /user:root/);
        await save();
        assert.deepEqual(await stored('ended'), hosts('first', 'hers', 'his'));
    });

    test('brings both versions up to date after a second conflict, and asks again after a second collision', async () => {
        await store('twice', hosts('a', 'b', 'c'));
        await editText('twice', asText(hosts('his', 'b', 'c', 'new')));
        await store('twice', hosts('hers', 'b', 'c'));
        await bob.click(COMPARE);
        await choose('Keep mine');
        await store('twice', hosts('hers', 'b', 'later'));
        await bob.click(COMPARE);
        await bob.sees('You keep your version');
        await store('twice', hosts('last', 'b', 'later'));
        await bob.click(COMPARE);
        await bob.sees('Choose one');
        assert.deepEqual(await versions(), ['hosts[0] his', 'hosts[0] last']);
        await choose('Take theirs');
        await save();
        assert.deepEqual(await stored('twice'), hosts('last', 'b', 'later', 'new'));
    });

    const spelled = (name, ...items) => Object.fromEntries(items.map((item, i) => [`${name}[${i}]`, item]));

    test('keeps the spelling that a colleague has given a list', async () => {
        await store('respelled', spelled('my-hosts', 'a', 'b'));
        await editText('respelled', asText(spelled('my-hosts', 'a', 'b', 'his')));
        await store('respelled', spelled('myHosts', 'hers', 'b'));
        await bob.click(COMPARE);
        await save();
        assert.deepEqual(await stored('respelled'), spelled('myHosts', 'hers', 'b', 'his'));
    });

    test('keeps a collision when the list is edited in another spelling', async () => {
        await store('spellings', spelled('my-hosts', 'a'));
        await editText('spellings', asText(spelled('my-hosts', 'his')));
        await store('spellings', spelled('my-hosts', 'hers'));
        await bob.click(COMPARE);
        await bob.sees('Choose one');
        await editText('spellings', asText(spelled('myHosts', 'his')));
        await bob.sees('accept this');
        assert.match(await bob.text(), /Choose one/);
    });

    test('offers no outdated version after the list in the draft was replaced', async () => {
        await store('replaced', hosts('a', 'b'));
        await editText('replaced', asText(hosts('his', 'b', 'new')));
        await store('replaced', hosts('hers', 'b'));
        await bob.click(COMPARE);
        await bob.sees('Choose one');
        await choose('Take the order of replaced out');
        await store('replaced', hosts('hers', 'later'));
        await bob.open('browse?ns=replaced');
        await bob.sees('later');
        await bob.answer(/Replace it/, true, () => bob.click('Remove hosts'));
        await bob.click('Review and save');
        await bob.sees('accept this');
        assert.doesNotMatch(await bob.text(), /Take theirs/);
    });

    test('warns that a key written alone may be in another item now', async () => {
        await store('alone', { 'routes[0].id': 'admin', 'routes[1].id': 'shop' });
        await bob.open('browse?ns=alone');
        await bob.click('Add a key');
        await field('Key').fill('routes[1].public');
        await field('Value').fill('true');
        await bob.click('Add to the draft', 'Review and save');
        await store('alone', { 'routes[0].id': 'shop', 'routes[1].id': 'admin' });
        await bob.click(COMPARE);
        await bob.sees('accept this');
        assert.match(await bob.text(), /routes\[1].public in alone may be in another item now, since user:root has changed its list/);
        await bob.inspect('shifted');
    });

    test('merges two changes of an order', async () => {
        await store('order', keys('edcba'));
        await editText('order', (text) => text.replace(/^(b.*\n)(a.*\n)/m, '$2$1'));
        await store('order', keys('dexcba'));
        await bob.click(COMPARE);
        await save();
        assert.equal((await cluster.keys('order')).join(''), 'dexcab');
    });

    for (const [his, hers] of [
        ['bcadef', 'bcdefa'],
        ['bcdefa', 'bcadef'],
    ]) {
        test(`names who has moved the same key to another place: ${his}`, async () => {
            await store(his, keys('abcdef'));
            await editText(his, () => [...his].map((key) => `${key}: "1"\n`).join(''), 'yaml');
            await store(his, keys(hers));
            await bob.click(COMPARE);
            await bob.sees('You and user:root changed the order');
            assert.deepEqual(
                (await versions()).map((text) => `bc${text.replaceAll(' ', '')}`),
                [his, hers],
            );
            await choose('Keep mine');
            await save();
            assert.equal((await cluster.keys(his)).join(''), his);
        });
    }

    test('keeps an item that was appended after a resumed text was begun', async () => {
        await store('resumed', hosts('a', 'b'));
        await editText('resumed', (text) => text.replace('"a"', 'x'), 'yaml');
        await typeText('resumed', (text) => text.replace('"b"', 'z'), 'yaml');
        await store('resumed', hosts('a', 'b', 'c'));
        await bob.open('draft');
        await bob.click(COMPARE);
        await bob.sees('accept this');
        await bob.click('resumed as yaml');
        await bob.answer(/another change of hosts/, true, () => bob.click('Add to the draft'));
        await bob.click(COMPARE);
        await save();
        assert.deepEqual(await stored('resumed'), hosts('x', 'z', 'c'));
    });

    test('keeps a change of another record, and the record that was appended beside it', async () => {
        const routes = { 'routes[0].path': '/a', 'routes[0].port': '80', 'routes[1].path': '/b', 'routes[1].port': '80' };
        const hers = { ...routes, 'routes[1].port': '81', 'routes[2].path': '/c', 'routes[2].port': '82' };
        await store('beside', routes);
        await editText('beside', (text) => text.replace('/a', '/x'), 'yaml');
        await store('beside', hers);
        await bob.click(COMPARE);
        await save();
        assert.deepEqual(await stored('beside'), { ...hers, 'routes[0].path': '/x' });
    });

    test('edits a text with commas that overrides a list as its items', async () => {
        await store('commas', hosts('a'));
        await store('commas/app', { hosts: 'x, y' });
        await bob.open('browse?ns=commas/app');
        await bob.click('Edit hosts', 'Add an item');
        await bob.page.locator('textarea').last().fill('z');
        await bob.click('Add to the draft', 'Review and save');
        await save();
        assert.deepEqual(await stored('commas/app'), hosts('x', 'y', 'z'));
    });

    test('merges a list that was copied', async () => {
        await store('from', hosts('x', 'b'));
        await store('to', hosts('a', 'b'));
        await bob.open('compare?from=from&to=to');
        await bob.click('Choose all', 'Copy the chosen keys into the draft', 'Review 1 change');
        await store('to', hosts('a', 'b', 'c'));
        await bob.click(COMPARE);
        await save();
        assert.deepEqual(await stored('to'), hosts('x', 'b', 'c'));
    });

    test('merges a sealed list, but moves no sealed item', async () => {
        const publicKey = Buffer.from(generateKeyPairSync('x25519').publicKey.export({ format: 'jwk' }).x, 'base64url').toString('base64');
        await cluster.api('PUT sealing/vault', { publicKey });
        await store('vault', hosts('a', 'b'));
        await bob.open('browse?ns=vault');
        await bob.click('Edit hosts');
        await field('hosts[0]').fill('x');
        await bob.click('Add to the draft', 'Review and save');
        await cluster.api('PUT keys/vault/hosts%5B2%5D', 'c');
        const hers = await stored('vault');
        await bob.click(COMPARE);
        await save();
        assert.deepEqual({ ...(await stored('vault')), 'hosts[0]': hers['hosts[0]'] }, hers);

        await bob.open('browse?ns=vault');
        await bob.click('Edit hosts', 'Remove item 2', 'Add to the draft', 'Review and save');
        await cluster.api('PUT keys/vault/hosts%5B3%5D', 'd');
        await bob.click(COMPARE);
        assert.deepEqual(await versions(), ['none', 'hosts[2] sealed hosts[3] sealed']);
        await choose('Take theirs');
        await bob.sees('Your draft is empty');
    });

    test('saves a description after another was saved, and asks before it replaces a new one', async () => {
        await store('described', { a: '1', b: '2' });
        await bob.open('browse?ns=described');
        for (const [key, text] of [
            ['b', 'First'],
            ['a', 'Second'],
        ]) {
            await bob.click('Describe a');
            await bob.fill('Description', text);
            await cluster.api(`PUT descriptions/described?key=${key}`, { text: 'Her "own" words' });
            await bob.click('Save the description');
            if (key === 'a') {
                await bob.sees('meanwhile, to “Her "own" words”');
                await bob.click('Save the description');
            }
            await bob.page.locator('dialog').waitFor({ state: 'detached' });
            await bob.page.locator('.description', { hasText: text }).waitFor();
        }
        assert.match((await cluster.api('GET schemas/described')).rules.b, /Her/);
    });

    test('focuses a new item, drops it if untouched, and saves no draft without a difference', async () => {
        await store('idle', hosts('a'));
        await bob.open('browse?ns=idle');
        await bob.click('Edit hosts', 'Add an item');
        await hasFocus(field('hosts[1]'));
        await bob.click('Move up item 1');
        await hasFocus(bob.control('Move down item 0'));
        await bob.inspect('new-item');
        await bob.click('Add to the draft', 'Review and save');
        await bob.sees('There is nothing to save');
        assert.ok(await bob.control('Save').isDisabled());
    });

    test('saves a draft in parts if it exceeds the limit', async () => {
        await store('large', { a: '1' });
        await store('many', { a: '1', ...keys(Array.from({ length: 1201 }, (_, i) => `k${1000 + i}`)) });
        await bob.open('compare?from=many&to=large');
        await bob.click('Choose all', 'Copy the chosen keys into the draft');
        await bob.sees(/Review 1,20\d changes/);
        await bob.open('draft');
        await bob.sees('at most 1,024 changes, and this draft has 1,201');
        assert.equal(await bob.page.getByRole('button', { name: /^Take / }).count(), 20);
        await bob.inspect('large-draft');
        await bob.click('Review the first part');
        await save();
        await bob.open('draft');
        await bob.sees('accept this');
        await save();
        assert.equal(Object.keys(await stored('large')).length, 1202);
    });

    for (const [i, mode] of ['Now', 'For a time', 'At a time', 'As a rollout'].entries()) {
        test(`shows a refusal with its advice, and forces it: ${mode}`, async () => {
            await store(`forced${i}`, { 'flags.login': 'true' });
            await editText(`forced${i}`, (text) => text.replace('true', 'flase'));
            await bob.page.getByLabel(mode, { exact: true }).check();
            if (mode === 'At a time') {
                await bob.fill('In your time zone', new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 16));
            } else if (mode === 'As a rollout') {
                await bob.page.getByLabel('To a share of requests').check();
                await bob.fill('Steps', '50%');
            }
            await bob.sees('[flag-type]Correct the value');
            assert.ok(await bob.control('Save').isDisabled());
            if (mode === 'Now') {
                await bob.inspect('refused');
            }
            await bob.page.getByLabel('Force it').check();
            if (mode === 'As a rollout') {
                await bob.fill('Steps', 'some');
                await bob.sees('Try again');
                assert.ok(await bob.control('Save').isDisabled());
                await bob.fill('Steps', '50%');
            }
            await bob.save(`OPS-${i}`);
            await bob.page.waitForURL((url) => !url.hash.startsWith('#/draft'));
            const path = { 'At a time': 'pending', 'As a rollout': 'rollouts' }[mode] ?? `history/forced${i}`;
            assert.match(await cluster.answer(`GET ${path}`), new RegExp(`OPS-${i} \\(forced\\)`));
            assert.deepEqual(sentForces(), ['flag-type']);
        });
    }

    test('forces only the codes that it has shown', async () => {
        await store('later/app', { 'flags.login': 'true', size: '1' });
        await editText('later/app', (text) => text.replace('true', 'flase').replace('size=1', 'size=big'));
        await bob.page.getByLabel(/^Force it.*: flag-type$/).check();
        await bob.fill('Reason', 'OPS-5');
        // The rule arrives between the preview and the save.
        const addRule = (route) => cluster.api('PUT schemas/later', { rules: { size: 'type=integer' } }).then(() => route.continue());
        await bob.page.route(/because=/, addRule, { times: 1 });

        await bob.click('Save');

        await bob.sees('nothing was written', /Refused: .*\[parent-rule]/);
        assert.ok(await bob.control('Save').isDisabled());
        assert.deepEqual(sentForces(), ['flag-type']);
        assert.equal((await stored('later/app')).size, '1');
        await bob.page.getByLabel(/^Force it.*: flag-type, parent-rule$/).check();
        await save();
        assert.deepEqual(sentForces(), ['flag-type', 'flag-type,parent-rule']);
    });

    test('forces an approval by the codes of its proposal alone', async () => {
        await store('coded/app', { 'flags.login': 'true', size: '1' });
        await editText('coded/app', (text) => text.replace('true', 'flase').replace('size=1', 'size=big'));
        await bob.page.getByLabel('Force it').check();
        await bob.fill('Reason', 'OPS-8');
        await bob.click('Propose');
        await bob.sees(/The proposer asks to force this.*flags.login.*\[flag-type]/);
        await bob.inspect('asked-force');

        await cluster.api('PUT schemas/coded', { rules: { size: 'type=integer' } });
        await bob.sees(/Refused: .*\[parent-rule]/);
        assert.ok(await bob.control('Approve and save').isDisabled());
        assert.equal(await bob.page.getByLabel('Force it').count(), 0);

        await cluster.api('PUT schemas/coded', { rules: {} });
        await bob.click('Approve and save');
        await bob.sees('Saved as');
        assert.match((await cluster.api('GET history/coded/app')).commits[0].reason, /OPS-8 \(forced\)$/);
        assert.deepEqual(sentForces(), ['flag-type']);
    });

    test('offers no approval of a proposal that forces by anything but codes', async () => {
        const namespaces = { wide: { values: { size: '1' } } };
        for (const [i, [members, text]] of [
            [{ force: true }, 'have only codes'],
            [{ force: ['true'] }, 'have only codes'],
            [{ force: [''] }, 'have only codes'],
            [{ force: ['flag-type'], format: 1 }, 'be JSON of format 1'],
            [{ force: ['no-such-code'] }, 'have only codes'],
        ].entries()) {
            const id = String(i).repeat(16);
            await cluster.api(`PUT keys/proposals/wide/proposal-${id}-secret?expiresAfter=1h`, { format: 2, namespaces, ...members });
            await bob.open(`proposal?prefix=wide&id=${id}`);
            await bob.sees(text);
            assert.equal(await bob.page.getByRole('button', { name: 'Approve and save', disabled: false }).count(), 0);
        }
        assert.deepEqual(sentForces(), []);
    });

    test('forces an approval', async () => {
        await store('asked', { 'flags.login': 'true' });
        const proposal = { format: 1, namespaces: { asked: { values: { 'flags.login': 'flase' } } } };
        await cluster.api('PUT keys/proposals/asked/proposal-0123456789abcdef-secret?expiresAfter=1h&because=OPS-9', proposal);
        await bob.open('proposal?prefix=asked&id=0123456789abcdef');
        await bob.page.getByLabel('Force it').check();
        await bob.click('Approve and save');
        await bob.sees('Saved as');
        assert.match((await cluster.api('GET history/asked')).commits[0].reason, /OPS-9 \(forced\)$/);
        assert.deepEqual(sentForces(), ['flag-type']);
    });

    test('edits, saves and undoes by keyboard alone', async () => {
        const { keyboard } = bob.page;
        /** Tabs forward within the page, and fails if the focus was lost before. */
        async function tabTo(target) {
            await target.and(bob.page.locator(':enabled, a')).waitFor();
            assert.ok(await bob.page.evaluate(() => document.activeElement.closest('main')), `the focus is lost before ${target}`);
            for (let tabs = 0; !(await target.evaluate((control) => control.matches(':focus'))); tabs++) {
                assert.ok(tabs < 80, `Tab does not reach ${target}`);
                await keyboard.press('Tab');
            }
        }
        async function press(...names) {
            for (const name of names) {
                await tabTo(bob.control(name));
                await keyboard.press('Enter');
            }
        }
        await store('typed', hosts('a'));
        await bob.open('browse?ns=typed');
        await press('Edit hosts', 'Add an item');
        await hasFocus(field('hosts[1]'));
        await keyboard.type('b\n');
        await press('Review and save');
        await bob.sees('accept this');
        await tabTo(field('Reason'));
        await keyboard.type('by keyboard\n');
        await bob.sees('Saved as');
        assert.deepEqual(await stored('typed'), hosts('a', 'b'));
        await press('Back to typed', 'History', 'Undo this commit', 'Undo');
        await bob.sees('Saved as');
        assert.deepEqual(await stored('typed'), hosts('a'));
    });
});
