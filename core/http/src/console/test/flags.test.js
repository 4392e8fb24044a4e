import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';

const WEB = 'prod/acme/web';
const cluster = new Cluster();
let browser;
let alice;

async function open(view) {
    alice = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token('alice')}`);
    await alice.open(view);
}

describe('flags', { timeout: 600_000 }, () => {
    before(async () => {
        await cluster.start(1);
        await cluster.confab('tenant add prod/acme --admin user:alice --yes');
        await cluster.api('PATCH namespaces/prod/acme', { values: { testers: 'ann, bob', 'db.password': 'hunter2' } });
        const values = {
            'flags.new-login': 'true if id = ${testers}; true if tier = beta, staff; true for 10%; false',
            'flags.passwordless-login': 'false; true if tier = beta',
            'flags.api-token': 's3cret if tier = beta; none',
            'flags.guess': 'true if id = ${db.password}; false',
            'flags.typo': 'true if tier = beta staff; false',
            'flags.banner': 'Closed for <b>maintenance</b>',
        };
        await cluster.api(`PATCH namespaces/${WEB}`, { values });
        browser = await startBrowser();
    });

    afterEach(async () => {
        await alice.page.close();
        assert.deepEqual(alice.errors, []);
    });

    after(() => Promise.all([browser?.close(), cluster.stop()]));

    test('shows the rules line by line, and which of them a subject meets', async () => {
        await open(`browse?ns=${WEB}`);
        await alice.click('Flags');
        await alice.sees('nobody gets past rule 1', 'at character 21', 'it needs db.password', 'Closed for <b>maintenance</b>');
        const login = alice.page.locator('tr', { hasText: 'new-login' });
        assert.equal(await login.locator('li').count(), 4);

        await alice.fill('Labels', 'country=DE\ntier = staff');
        await login.locator('li[aria-current=true]', { hasText: 'tier = beta, staff' }).waitFor();
        await alice.fill('Try a subject', 'bob');
        await alice.sees('trueRule 1: meets the condition');

        await alice.inspect('flags');
        assert.doesNotMatch(alice.received, /s3cret|hunter2/);
    });

    test('tries the draft in the editor, points at its mistake, and warns of it before saving', async () => {
        await open(`browse?ns=${WEB}`);
        await alice.click('Edit flags.new-login');
        await alice.fill('Value', 'blue if id = ${testers}; green for 0%; grey');
        await alice.fill('Try a subject', 'ann');
        await alice.page.keyboard.press('Enter');
        await alice.sees('The subject gets blue');
        await alice.inspect('flag-draft');

        await alice.fill('Value', 'true if tier = beta or staff; false');
        await alice.page.locator('dialog mark', { hasText: /^or$/ }).waitFor();
        await alice.inspect('flag-mistake');
        await alice.click('Add to the draft', 'Review and save');
        await alice.sees(`the rules of flags.new-login in ${WEB} have a mistake`);
    });
});
