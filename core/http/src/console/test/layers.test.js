import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import path from 'node:path';
import { after, afterEach, before, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';

const [ORDERS, BILLING, KAFKA] = ['orders', 'billing', 'kafka'].map((name) => `prod/acme/${name}`);
const PARENTS = 'prod/acme,prod,global';
const LONG_KEY = 'spring.datasource.hikari.connection.initialization.timeout.milliseconds';
const cluster = new Cluster();
const people = [];
let browser;

const store = (namespace, values) => cluster.api(`PATCH namespaces/${namespace}`, { values });
const rules = async (namespace) => (await cluster.api(`GET schemas/${namespace}`)).rules;

async function logIn(user, view, prepare = () => {}) {
    const person = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token(user)}`);
    people.push(person);
    await prepare(person.page);
    await person.open(view);
    return person;
}

describe('layers and descriptions', { timeout: 600_000 }, () => {
    before(async () => {
        await cluster.start(1);
        await cluster.confab('tenant add prod/acme --admin user:alice --reader user:rita --yes');
        await cluster.api(`PUT grants?principal=user:eve&namespace=prod&right=READ&exact=true`);
        await store('prod/acme', { acks: 'one', retries: 3 });
        await store(KAFKA, { acks: 'all' });
        await store('defaults/hidden', { linger: '5ms' });
        await store(ORDERS, { retries: 5, ratio: '1.0', [LONG_KEY]: 1, 'hosts[0]': 'a' });
        await store(BILLING, { currency: 'EUR' });
        const billing = [`${BILLING},${KAFKA},${PARENTS}`, `${BILLING},${PARENTS},defaults/hidden`];
        const lists = [`${ORDERS},${KAFKA},${PARENTS}`, ...billing];
        await cluster.launch([path.resolve('test/Layered.java'), cluster.seed, ...lists]);
        browser = await startBrowser();
    });

    afterEach(async () => {
        const gone = people.splice(0);
        await Promise.all(gone.map((person) => person.page.close()));
        assert.deepEqual(
            gone.flatMap((person) => person.errors),
            [],
        );
    });

    after(() => Promise.all([browser?.close(), cluster.stop()]));

    test('shows the parents at once, then the layers of the application, and asks the nodes once', async () => {
        let answer;
        const asked = [];
        const held = new Promise((resolve) => (answer = resolve));
        const alice = await logIn('alice', `browse?ns=${ORDERS}`, (page) =>
            page.route(/v1\/(layer-lists|usage)/, async (route) => {
                asked.push(
                    route
                        .request()
                        .url()
                        .match(/v1\/([\w-]+)/)[1],
                );
                await held;
                await route.continue();
            }),
        );
        await alice.sees('Assumed, until the applications have answered', 'acksoneprod/acme');
        answer();
        await alice.sees(
            `${ORDERS}, ${KAFKA}, prod/acme, prod, global. As reported by shop.`,
            `acksall${KAFKA}over prod/acme`,
            'none seen',
        );
        await store(KAFKA, { acks: 'two' });
        await alice.sees('ackstwo');
        assert.deepEqual(asked, ['layer-lists', 'usage']);
        await alice.click('Show the application’s order');
        await alice.sees('Place', 'ackstwo');
    });

    test('shows what an override in another spelling hides', async () => {
        await store('prod/acme/pools', { 'pool.max-size': 5, 'my-hosts[0]': 'a' });
        await store('prod/acme/pools/app', { 'pool.maxSize': 50, 'myHosts[0]': 'b' });
        const alice = await logIn('alice', 'browse?ns=prod/acme/pools/app');
        await alice.sees('50hereover prod/acme/pools', 'bhereover prod/acme/pools');
        await alice.inspect('override-spelling');
        await alice.click('Remove pool.maxSize', 'Remove myHosts', 'Review and save');
        await alice.sees('inherits from prod/acme/pools:5', 'inherits from prod/acme/pools:[0] a');
        await alice.inspect('inherited-spelling');
    });

    test('offers each list if the applications differ, without a layer that the person may not read', async () => {
        const alice = await logIn('alice', `browse?ns=${BILLING}`);
        await alice.sees('global. Assumed.', 'have different layers', 'acksoneprod/acme', '1 layer that you may not read');
        await alice.inspect('different-layers');
        await alice.page.locator('.note div', { hasText: KAFKA }).getByRole('link').click();
        await alice.sees('Chosen by you, as reported by shop', `${KAFKA}over prod/acme`);
        await alice.click('Undo the choice');
        await alice.sees('acksoneprod/acme');
        assert.doesNotMatch(alice.received, /defaults|linger/);
    });

    test('tells an exact reader of a parent nothing of the applications below it', async () => {
        const eve = await logIn('eve', 'browse?ns=prod');
        await eve.sees('prod, global. Assumed: no running application');
        assert.doesNotMatch(eve.received, /shop/);
    });

    test('says that it assumes the parents if the node cannot ask, and counts silent nodes', async () => {
        const answering = (status, json) => (page) => page.route(/v1\/layer-lists/, (route) => route.fulfill({ status, json }));
        const failed = await logIn('alice', `browse?ns=${ORDERS}`, answering(429, { type: 'limit-exceeded', detail: 'too many surveys' }));
        await failed.sees('Assumed: the applications could not be asked', 'acksoneprod/acme');
        const lists = [{ layers: [ORDERS, KAFKA, ...PARENTS.split(',')], unreadable: 0, applications: [] }];
        const partial = await logIn('alice', `browse?ns=${ORDERS}`, answering(200, { lists, silent: 2, older: 0 }));
        await partial.sees('2 nodes did not answer');
    });

    test('shows the description of an override as text, and lets only those with SCHEMA edit it', async () => {
        const mark = 'type=decimal description="import --keep-types"';
        await cluster.api('PUT schemas/prod/acme', { rules: { retries: 'type=integer description="<b>How; often</b>"' } });
        await cluster.api(`PUT schemas/${ORDERS}`, { rules: { ratio: mark } });
        const rita = await logIn('rita', `browse?ns=${ORDERS}`);
        await rita.sees('retries<b>How; often</b> (from prod/acme)5here', 'ratiotype=decimal1.0', 'As reported');
        assert.equal(await rita.control('Describe retries').count(), 0);

        const alice = await logIn('alice', `browse?ns=${ORDERS}`);
        for (const key of ['retries', 'hosts', 'ratio']) {
            await alice.click(`Describe ${key}`);
            await alice.fill('Description', `About ${key}.\nMore.`);
            await alice.click('Save the description');
        }
        await alice.sees('import --keep-types marks its rules');
        await alice.inspect('describe');
        await rita.sees('retriesAbout retries.', 'hostsAbout hosts.');
        await rita.inspect('descriptions');
        assert.deepEqual(await rules('prod/acme'), { retries: 'type=integer description="About retries.\\nMore."' });
        assert.deepEqual(await rules(ORDERS), { hosts: 'min-length=0 description="About hosts.\\nMore."', ratio: mark });
    });

    test('shows no rule for a key that only has a description', async () => {
        await cluster.api(`PUT descriptions/${BILLING}?key=currency`, { text: 'Of prices' });
        const rita = await logIn('rita', `browse?ns=${BILLING}`);
        await rita.sees('currencyOf pricesEUR');
    });

    test('says under a seal that a description is not encrypted', async () => {
        const publicKey = generateKeyPairSync('x25519').publicKey.export({ type: 'spki', format: 'der' }).subarray(-32).toString('base64');
        await cluster.api('PUT sealing/prod/acme/vault', { publicKey });
        await store('prod/acme/vault', { pin: '1234' });
        const alice = await logIn('alice', 'browse?ns=prod/acme/vault');
        await alice.click('Describe pin');
        await alice.sees('are sealed, but descriptions are not encrypted');
    });

    test('breaks a long key at its dots, and copies it whole', async () => {
        const rita = await logIn('rita', `browse?ns=${ORDERS}`);
        await rita.sees('As reported', LONG_KEY);
        const { copied, lines } = await rita.control(LONG_KEY).evaluate((link) => {
            const byTop = new Map();
            for (const text of link.firstChild.childNodes) {
                for (let i = 0; i < text.textContent.length; i++) {
                    getSelection().setBaseAndExtent(text, i, text, i + 1);
                    const { top } = [...getSelection().getRangeAt(0).getClientRects()].at(-1);
                    byTop.set(top, (byTop.get(top) ?? '') + text.textContent[i]);
                }
            }
            getSelection().selectAllChildren(link);
            return { copied: getSelection().toString(), lines: [...byTop.values()] };
        });
        assert.equal(copied, LONG_KEY);
        assert.match(lines[0], /^.{24,}\.$/);
        assert.ok(lines.slice(0, -1).every((line) => line.endsWith('.')));
    });

    test('chooses all differences, also those that are not shown yet', async () => {
        const values = Object.fromEntries(Array.from({ length: 60 }, (_, i) => [`key${i}`, `${i}`]));
        await store('prod/acme/source', { ...values, 'hosts[0]': 'a', 'hosts[1]': 'b' });
        await store('prod/acme/target', { key0: 'old', gone: 'old' });
        const alice = await logIn('alice', 'compare?from=prod/acme/source&to=prod/acme/target');
        await alice.click('Choose all', 'Choose none');
        assert.ok(await alice.control('Copy the chosen keys into the draft').isDisabled());
        await alice.click('Choose all');
        await alice.sees('62 of 62 chosen');
        await alice.inspect('choose-all');
        await alice.click('Copy the chosen keys into the draft');
        await alice.page.getByRole('link', { name: /^Review \d+ changes/ }).click();
        await alice.save();
        await alice.sees('Saved as');
        await alice.open('compare?from=prod/acme/source&to=prod/acme/target');
        await alice.sees('Both have the same values');
    });
});
