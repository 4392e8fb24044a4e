// Pending changes, rollouts and proposals: how they ended, and dialogs and input that outlast changes.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, afterEach, before, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';

const cluster = new Cluster({ proposals: 'proposals' });
let browser;
let alice;

const store = (namespace, values) => cluster.api(`PATCH namespaces/${namespace}`, { values });
const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString();
const schedule = (hours, ...changes) => cluster.api('POST transactions', { changes, effectiveAt: inHours(hours) });
const startRollout = (namespaces) => cluster.api('POST rollouts', { namespaces, steps: ['10%', '50%'], requests: true, observe: '1h' });
const dialog = () => alice.page.getByRole('dialog');
const draftTab = () => alice.page.locator('header').getByRole('link', { name: 'Draft' }).innerText();

async function cancelIn(namespace) {
    const { id } = (await cluster.api('GET pending')).pending.find(({ namespaces }) => namespaces.includes(namespace));
    await cluster.api(`DELETE pending/${id}?because=Not+this+week`);
}

/** Stores a proposal without the console, and returns its view. */
async function plant(namespace, values, timing, lifetime = '1h') {
    const id = randomBytes(8).toString('hex');
    const content = { format: 1, namespaces: { [namespace]: { values } }, timing };
    await cluster.api(`PUT keys/proposals/${namespace}/proposal-${id}-secret?expiresAfter=${lifetime}&because=More+load`, content);
    return `proposal?prefix=${namespace}&id=${id}`;
}

async function reload() {
    alice.page.once('dialog', (question) => question.accept());
    await alice.page.reload();
}

describe('what happens later', { timeout: 600_000 }, () => {
    before(async () => {
        await cluster.start(1);
        await cluster.confab('tenant add prod/acme --admin user:alice --proposer user:dev --yes');
        browser = await startBrowser();
    });

    afterEach(async () => {
        await alice.page.close();
        assert.deepEqual(alice.errors, []);
    });

    after(() => Promise.all([browser?.close(), cluster.stop()]));

    async function logIn(view) {
        alice = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token('alice')}`);
        await alice.open(view);
    }

    test('says that the schedule of an approved proposal was cancelled', async () => {
        const view = await plant('prod/acme/off', { size: '7' }, { mode: 'scheduled', at: inHours(1) });
        await logIn(view);
        await alice.click('Approve and save');
        await alice.sees('Pending changes');
        await cancelIn('prod/acme/off');

        await alice.open(view);
        await alice.sees(/user:alice.*approved it, but user:root.*cancelled its schedule.*Not this week/, 'sizenone7');
        await alice.inspect('proposal-cancelled');
        await alice.open('proposals');
        await alice.sees('Approved, but its schedule was cancelled');
    });

    test('says that the schedule of an approved proposal was dropped', async () => {
        const ns = 'prod/acme/dropped';
        const view = await plant(ns, { size: 'soon' }, { mode: 'scheduled', at: inHours(1) });
        await logIn(view);
        const dueSoon = (route) => {
            const url = new URL(route.request().url());
            url.searchParams.set('at', new Date(Date.now() + 8000).toISOString());
            return route.continue({ url: url.href });
        };
        await alice.page.route(/v1\/approvals\//, dueSoon, { times: 1 });
        await alice.click('Approve and save');
        await alice.sees('Pending changes');
        await cluster.api(`PUT schemas/${ns}?force=true`, { rules: { size: 'type=duration' } });
        await alice.sees('Nothing is pending');

        await alice.open(view);
        await alice.sees(/Nothing was written.*its schedule was dropped/, 'sizenonesoon');
        await alice.open('proposals');
        await alice.sees('Approved, but its schedule was dropped');
    });

    test('keeps what is typed on a proposal’s page through a reload, and shows it if somebody else decides', async () => {
        const view = await plant('prod/acme/typed', { size: '7' });
        await logIn(view);
        await alice.page.getByLabel('For a time').check();
        await alice.fill('Reason', 'For the sale');
        await alice.fill('Why you reject it', 'Too big');

        await reload();
        assert.equal(await alice.page.getByLabel('Reason').inputValue(), 'For the sale');
        assert.equal(await alice.page.getByLabel('Why you reject it').inputValue(), 'Too big');
        assert.ok(await alice.page.getByLabel('For a time').isChecked());

        await cluster.api(`DELETE keys/proposals/prod/acme/typed/proposal-${view.split('id=')[1]}-secret?because=Rejected`);
        await alice.sees('Closed by user:root', 'You had typed: For the sale / Too big', 'sizenone7');
        await alice.click('Discard');
        assert.equal(await draftTab(), 'Draft');
    });

    test('marks stale and expired proposals, and masks their values', async () => {
        const stale = await plant('prod/acme/stale', { size: '7', 'db.password': 'hunter2' });
        const expired = await plant('prod/acme/expired', { size: '8' }, undefined, '1s');
        await store('prod/acme/stale', { size: 1 });
        await logIn('browse');
        await alice.sees('stale size of prod/acme/stale has changed');
        await alice.open(stale);
        await alice.sees('size17');
        assert.doesNotMatch(await alice.page.content(), /hunter2/);
        await alice.open(expired);
        await alice.sees('Nobody decided on it, so it expired', 'sizenone8');
        await alice.open('proposals');
        await alice.sees(/nobody.*expired/);
        await alice.inspect('proposals-closed');
    });

    test('refuses a reason of spaces, and offers steps that fit requests', async () => {
        await logIn(await plant('prod/acme/steps', { size: '7' }));
        await alice.fill('Reason', '  ');
        assert.equal(await alice.page.getByLabel('Reason').evaluate((input) => input.validity.valid), false);
        await alice.page.getByLabel('As a rollout').check();
        await alice.page.getByLabel('To a share of requests').check();
        await alice.page.waitForFunction(() => [...document.querySelectorAll('input')].some(({ value }) => value === '10%, 50%'));
        await alice.fill('Steps', '20%');
        await alice.page.getByLabel('Node by node').check();
        assert.equal(await alice.page.getByLabel('Steps').inputValue(), '20%');
    });

    test('keeps the dialog of a pending change if rows go, and says if its own does', async () => {
        await schedule(1, { namespace: 'prod/acme/first', key: 'a', value: '1' });
        await schedule(2, { namespace: 'prod/acme/second', key: 'b', value: '2' });
        await logIn('pending');
        await alice.page.getByRole('row', { name: 'prod/acme/second' }).getByRole('button', { name: 'Cancel' }).click();
        await alice.fill('Reason', 'Too early');

        await cancelIn('prod/acme/first');
        await alice.page.getByText('prod/acme/first', { exact: true }).waitFor({ state: 'detached' });
        assert.equal(await dialog().count(), 1, 'the dialog stays');
        await reload();
        await alice.sees('the change of b in prod/acme/second');
        assert.equal(await alice.page.getByLabel('Reason').inputValue(), 'Too early');

        await cancelIn('prod/acme/second');
        await alice.sees('This is no longer pending');
        assert.ok(await alice.control('Confirm').isDisabled());
        await alice.inspect('pending-gone');
        await alice.answer(/Discard/, true, () => alice.click('Close'));
        await dialog().waitFor({ state: 'detached' });
        await alice.page.locator('header b').waitFor({ state: 'detached' });
    });

    test('shows what is scheduled, what will be dropped, and a tenant’s part', async () => {
        const namespace = 'prod/acme/later';
        await schedule(
            1,
            { namespace, key: 'size', value: 'soon' },
            { namespace, key: 'db.password', value: 'hunter2', expiresAfter: '2h' },
        );
        await schedule(2, { namespace, key: 'mine', remove: true }, { namespace: 'prod/globex', key: 'discount', value: '40' });
        await cluster.api(`PUT schemas/${namespace}?force=true`, { rules: { size: 'type=duration' } });
        await logIn('pending');

        await alice.sees('size becomes soon', 'for 2 hours', `will be dropped: it would break a rule for size in ${namespace}`);
        await alice.sees(/mine is removed.*namespaces that you may not read/);
        assert.ok(await alice.page.getByRole('row', { name: 'mine' }).getByRole('button', { name: 'Cancel' }).isDisabled());
        assert.doesNotMatch(alice.received, /hunter2|globex|discount/);
        await alice.inspect('pending-details');
        await alice.click('Show db.password');
        await alice.sees('hunter2');

        const findings = [{ code: 'pending-change', message: 'A later change needs it' }];
        const json = { type: 'urn:confab:problem:breaking-write', detail: 'A later change needs it', findings };
        await alice.page.route(/pendingName=/, (route) => route.fulfill({ status: 422, json }), { times: 1 });
        await alice.click('Cancel', 'Confirm');
        await alice.page.getByLabel('Force it').check();
        await alice.inspect('forced-cancellation');
        await alice.click('Confirm');
        await alice.page.getByText('will be dropped').waitFor({ state: 'detached' });
        assert.match(alice.received, /pendingName=[^{]*force=pending-change/);
    });

    test('shows a temporary value, also before it is made permanent, and says when one has ended', async () => {
        const ns = 'prod/acme/sale';
        await store(ns, { 'db.password': 'old', rate: 1, brief: 'x' });
        await cluster.api(`PUT keys/${ns}/db.password?expiresAfter=1h`, 'hunter2');
        await cluster.api(`PUT keys/${ns}/rate?expiresAfter=1h`, '25');
        await logIn('pending');
        await alice.sees('rate is 25It goes back to 1', 'db.password is ••••••');
        await alice.inspect('pending-temporary');
        await alice.page.getByRole('row', { name: 'rate' }).getByRole('button', { name: 'Make permanent' }).click();
        await dialog().getByText('rate is 25').waitFor();
        await alice.inspect('pending-permanent');
        await alice.click('Confirm');
        await dialog().waitFor({ state: 'detached' });
        assert.doesNotMatch(alice.received, /hunter2/);

        await cluster.api(`PUT keys/${ns}/brief?expiresAfter=1s`, 'y');
        await cluster.api(`PUT keys/${ns}/same?expiresAfter=1h`, 'z');
        await cluster.api(`PUT keys/${ns}/same`, 'z');
        await alice.open('browse');
        await alice.sees('brieftemporary value ended', 'rateno longer temporary', 'sameno longer temporary');
    });

    test('leaves a temporary value running through a rollback of another key', async () => {
        const ns = 'prod/acme/running';
        await store(ns, { limit: 100, name: 'shop' });
        await cluster.api(`PUT keys/${ns}/limit?expiresAfter=30m`, '0');
        const { revision } = await store(ns, { name: 'shpo' });
        await logIn(`arrival?ns=${ns}&revision=${revision}`);

        await alice.click('Roll back this and later changes', 'Roll back');

        await alice.sees('Saved as');
        await alice.open('pending');
        await alice.sees('limit is 0It goes back to 100');
        await alice.open('browse');
        await alice.sees('nameshpo→shop');
        assert.doesNotMatch(await alice.page.locator('.recent tbody tr').first().innerText(), /limit|temporary/);
    });

    test('does not say that a temporary secret has ended if it was made permanent', async () => {
        const ns = 'prod/acme/kept';
        await cluster.api(`PUT keys/${ns}/kept.password?expiresAfter=1h`, 'hunter2');
        await cluster.api(`PUT keys/${ns}/kept.password`, 'hunter2');

        await logIn('browse');

        await alice.sees('kept.passwordexpiry removed');
    });

    test('warns a rollback only of the schedules of keys that it changes', async () => {
        const namespace = 'prod/acme/unrelated';
        const { revision } = await store(namespace, { size: 1, limit: 1 });
        await store(namespace, { size: 2 });
        await schedule(4, { namespace, key: 'limit', value: '5' });
        await logIn(`rollback?ns=${namespace}&to=${revision}`);
        await alice.sees('size21', 'accept this');
        assert.doesNotMatch(await alice.text(), /due to overwrite/);

        await store(namespace, { limit: 2 });

        await alice.sees(`is due to overwrite limit in ${namespace}`);
    });

    test('words a schedule and a duration for people', async () => {
        const namespace = 'prod/acme/words';
        await store(namespace, { size: 1 });
        await schedule(3, { namespace, key: 'size', value: '3' });
        await logIn(`browse?ns=${namespace}`);
        await alice.edit('size', '2');
        await alice.sees('is due to overwrite');
        await alice.page.getByLabel('For a time').check();
        for (const [typed, answer] of [
            ['soon', 'The duration must be a time with its unit'],
            ['400d', 'was 400 days'],
        ]) {
            await alice.fill('For how long', typed);
            await alice.sees(answer);
        }
        await alice.page.getByLabel('Now', { exact: true }).check();
        await alice.save();
        await alice.page.getByText('About your last change: a scheduled change of user:root').waitFor();
        assert.doesNotMatch(await alice.text(), /\d{19}|\dZ|confab pending/);
        await alice.inspect('warning-banner');
    });

    test('keeps the dialog of a rollout that somebody ends, and shows its values', async () => {
        await store('prod/acme/rolled', { size: 1, old: 'x' });
        const { id } = await startRollout({ 'prod/acme/rolled': { values: { size: 2, old: null, 'db.password': 'hunter2' } } });
        await logIn(`rollout?id=${id}`);
        await alice.click('Promote');
        await alice.fill('Reason', 'Looks fine');

        await cluster.api(`POST rollouts/${id}/actions/abort`);
        await alice.sees('The rollout was aborted meanwhile');
        assert.equal(await alice.page.getByLabel('Reason').inputValue(), 'Looks fine');
        await alice.answer(/Discard/, true, () => alice.click('Close'));

        await store('prod/acme/rolled', { size: 3 });
        await reload();
        await alice.sees('prod/acme/rolled', 'size12', 'oldxnone', 'wrote none of them');
        assert.doesNotMatch(alice.received, /hunter2/);
        await alice.inspect('rollout-ended');
    });

    test('shows a tenant its part of a rollout', async () => {
        const { id } = await startRollout({ 'prod/acme/both': { values: { size: 2 } }, 'prod/globex/both': { values: { discount: 4 } } });
        await logIn('rollouts');
        await alice.click(id);
        await alice.sees('you see only your part', 'sizenone2');
        await cluster.api(`POST rollouts/${id}/actions/promote`);
        await alice.sees('It wrote these values', 'sizenone2');
        assert.doesNotMatch(alice.received, /globex|discount/);
    });

    test('counts no observation beyond its length', async () => {
        const { id } = await startRollout({ 'prod/acme/long': { values: { size: 2 } } });
        await logIn('rollouts');
        const json = { wellMillis: { 'orders-1': 3_700_000, 'orders-2': 5000 }, unwell: {}, pending: [], silent: [] };
        await alice.page.route(/\/evidence/, (route) => route.fulfill({ json }));
        await alice.click(id, 'Show 3 more nodes');
        await alice.sees('well for 3700 s, which is long enough', 'well for 5 of 3600 s');
    });
});
