import assert from 'node:assert/strict';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { after, before, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';

const HOME = 'proposals/prod/acme';

const cluster = new Cluster({ proposals: 'proposals', approvals: ['prod/acme'] });
const people = {};
let browser;

const stored = async (namespace) => (await cluster.api(`GET namespaces/${namespace}`)).values;

async function sendAs(user, method, target, body) {
    const headers = { Authorization: `Bearer ${await cluster.provider.token(user)}` };
    return (await fetch(`${cluster.url}v1/${target}`, { method, headers, body })).status;
}

/** Alice proposes 2 for a size of 1. Returns the view and the id of her proposal. */
async function propose(namespace) {
    const { alice } = people;
    await cluster.api(`PUT keys/${namespace}/size`, '1');
    await alice.open(`browse?ns=${namespace}`);
    await alice.click('Edit size');
    await alice.fill('Value', '2');
    await alice.click('Add to the draft');
    await alice.open('draft');
    await alice.fill('Reason', 'More load');
    await alice.click('Propose');
    await alice.sees('nobody can approve their own proposal');
    const view = alice.page.url().split('#/')[1];
    return { view, id: view.match(/id=(\w+)/)[1] };
}

/** Stores a proposal of Alice without the console. Returns its view and its path in the API. */
async function plant(namespace, values, timing) {
    const id = randomBytes(8).toString('hex');
    const key = `keys/proposals/${namespace}/proposal-${id}-secret`;
    const content = JSON.stringify({ format: 1, namespaces: { [namespace]: { values } }, timing });
    assert.equal(await sendAs('alice', 'PUT', `${key}?expiresAfter=1h&because=More+load`, content), 200);
    return { view: `proposal?prefix=${namespace}&id=${id}`, key };
}

/** Changes a size from 1 to 2, and returns the view that undoes this. */
async function undoView(namespace) {
    await cluster.api(`PUT keys/${namespace}/size`, '1');
    return `undo?ns=${namespace}&revision=${(await cluster.api(`PUT keys/${namespace}/size`, '2')).revision}`;
}

async function proposeWayBack(view) {
    const { dev } = people;
    await dev.open(view);
    await dev.fill('Reason', 'INC-3');
    await dev.click('Propose');
    await dev.sees('It waits for an approver');
}

const isApproval = (url) => url.pathname.includes('/approvals/') && !url.searchParams.has('dryRun');

describe('required approvals', { timeout: 900_000 }, () => {
    before(async () => {
        await cluster.start(1);
        for (const user of ['alice', 'bob', 'carol']) {
            await cluster.api(`PUT grants?principal=user:${user}&namespace=prod&right=READ`);
            await cluster.api(`PUT grants?principal=user:${user}&namespace=global&right=READ`);
            await cluster.api(`PUT grants?principal=user:${user}&namespace=${HOME}&right=SCHEMA`);
        }
        await cluster.confab('tenant add prod/acme --admin user:on-call --proposer user:dev --yes');
        browser = await startBrowser();
        for (const user of ['alice', 'bob', 'carol', 'dev']) {
            people[user] = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token(user)}`);
        }
    });

    after(async () => {
        await Promise.all([browser?.close(), cluster.stop()]);
        assert.deepEqual(
            Object.values(people).flatMap((person) => person.errors),
            [],
        );
    });

    test('lets no proposer approve their own change, and two approvers write once', async () => {
        const { alice, bob, carol } = people;
        const namespace = 'prod/acme/orders';
        const { view, id } = await propose(namespace);
        const { revision } = await cluster.api(`GET keys/proposals/${namespace}/proposal-${id}-secret`);
        assert.equal(await alice.control('Approve and save').count(), 0);
        assert.equal(await sendAs('alice', 'POST', `approvals/${namespace}?id=${id}&revision=${revision}`), 409);
        assert.equal(await sendAs('alice', 'POST', `approvals/${namespace}?id=${id}&revision=${revision}&as=user:bob`), 400);
        assert.equal(await sendAs('alice', 'PUT', `keys/${namespace}/size?force=true`, '2'), 403);
        assert.deepEqual(await stored(namespace), { size: '1' });

        const buttons = [];
        for (const person of [bob, carol]) {
            await person.open(view);
            await person.sees('The node writes this', 'size12');
            buttons.push(await person.control('Approve and save').elementHandle());
        }
        await Promise.all(buttons.map((button) => button.evaluate((element) => element.click())));

        await alice.sees(/Approved by user:(bob|carol)/);
        assert.deepEqual(await stored(namespace), { size: '2' });
        assert.equal((await cluster.api(`GET history/${namespace}`)).commits.length, 2);
    });

    test('writes two proposals of one namespace that are approved at the same moment', async () => {
        const namespace = 'prod/acme/both';
        await cluster.api(`PUT namespaces/${namespace}`, { values: { a: '1', b: '1' } });
        const held = [];
        for (const [person, key] of [
            [people.bob, 'a'],
            [people.carol, 'b'],
        ]) {
            await person.open((await plant(namespace, { [key]: '2' })).view);
            await person.sees('The node writes this');
            const request = new Promise((resolve) => person.page.route(isApproval, resolve, { times: 1 }));
            await person.click('Approve and save');
            held.push(await request);
        }

        await Promise.all(held.map(async (route) => route.fulfill({ response: await route.fetch() })));

        assert.deepEqual(await stored(namespace), { a: '2', b: '2' });
        await Promise.all([people.bob.sees('Saved as'), people.carol.sees('Saved as')]);
    });

    test('names who removed a proposal, whatever reason they gave', async () => {
        const { alice } = people;
        const { view, key } = await plant('prod/acme/removed', { size: '2' });

        assert.equal(await sendAs('dev', 'DELETE', `${key}?because=expired,+put+at+revision+1`), 200);

        await alice.open(view);
        await alice.sees('Closed by user:dev');
        await alice.open('proposals');
        await alice.sees(/prod\/acme\/removed.*user:dev.*closed/);
        await alice.inspect('closed-proposals');
    });

    test('marks a proposal whose time has passed', async () => {
        const { bob } = people;
        const { view } = await plant('prod/acme/late', { size: '2' }, { mode: 'scheduled', at: new Date(Date.now() + 3000) });

        await bob.open(view);

        await bob.sees('overdue', 'its time has passed');
        assert.doesNotMatch(await bob.text(), /accept this|Approve and save/);
        await bob.inspect('proposal-overdue');
        await bob.open('browse');
        await bob.sees('overdue');
    });

    test('sends no proposer to WRITE, and lets them propose an undo and a rollback', async () => {
        const { dev, bob } = people;
        const namespace = 'prod/acme/undone';
        for (const [link, size] of [
            ['Undo this commit', '2'],
            ['Roll back to before this', '3'],
        ]) {
            await cluster.api(`PUT keys/${namespace}/size`, '1');
            await cluster.api(`PUT keys/${namespace}/size`, size);
            await dev.open(`history?ns=${namespace}`);
            await dev.click(link);
            await dev.sees(`size${size}1`, 'until somebody else approves');
            await dev.fill('Reason', 'INC-3');
            await dev.inspect('propose-rollback');
            await dev.click('Propose');
            await dev.sees('It waits for an approver', `size${size}1`);
            assert.doesNotMatch(await dev.text(), /WRITE/);

            await bob.open(dev.page.url().split('#/')[1]);
            await bob.sees('The node writes this', `size${size}1`);
            await bob.inspect('proposed-rollback');
            await bob.click('Approve and save');

            await bob.sees('Saved as');
            assert.deepEqual(await stored(namespace), { size: '1' });
            assert.ok((await cluster.api(`GET history/${namespace}`)).commits[0].rollbackTo);
        }
    });

    test('tells the approver what a way back overwrites, and what it undoes only in part', async () => {
        const { dev, bob } = people;
        const namespace = 'prod/acme/overwritten';
        await cluster.api(`PUT keys/${namespace}/size`, '1');
        const changes = [namespace, `${namespace}-too`].map((name) => ({ namespace: name, key: 'size', value: '2' }));
        const { revision } = await cluster.api('POST transactions', { changes });
        const later = await cluster.api(`PUT keys/${namespace}/size`, '3');
        for (const [name, view, warning] of [
            ['undo', `revision=${revision}`, `Overwrites revision ${later.revision} of user:root`],
            ['rollback', `to=${revision - 1}`, `only a part of revision ${revision}, which also changed ${namespace}-too`],
        ]) {
            await proposeWayBack(`${name}?ns=${namespace}&${view}`);

            await bob.open(dev.page.url().split('#/')[1]);

            await bob.sees('The node writes this', warning);
            await dev.sees(warning);
            await bob.inspect(`approve-${name}`);
        }
    });

    test('needs a reason to propose an undo, but approves a stored one that has none', async () => {
        const { dev, bob } = people;
        const namespace = 'prod/acme/reasoned';
        const view = await undoView(namespace);
        await dev.open(view);
        await dev.sees('until somebody else approves');
        assert.equal(await dev.page.getByLabel('Reason').evaluate((input) => input.validity.valid), false);

        const id = randomBytes(8).toString('hex');
        const content = { format: 3, namespaces: { [namespace]: { values: {} } }, rollback: { undo: Number(view.split('=').at(-1)) } };
        const key = `keys/proposals/${namespace}/proposal-${id}-secret?expiresAfter=1h&because=%5Bconsole+a%5D+`;
        assert.equal(await sendAs('dev', 'PUT', key, JSON.stringify(content)), 200);
        await bob.open(`proposal?prefix=${namespace}&id=${id}`);
        await bob.click('Approve and save');
        await bob.sees('Saved as');
        assert.deepEqual(await stored(namespace), { size: '1' });
    });

    test('lists an undo as one, lets it be proposed again once stale, and shows what its approval wrote', async () => {
        const { dev, bob } = people;
        const namespace = 'prod/acme/again';
        const view = await undoView(namespace);
        const subject = `INC-3It undoes revision ${view.split('=').at(-1)}.`;
        await proposeWayBack(view);
        await cluster.api(`PUT keys/${namespace}/other`, '1');
        await bob.open('browse');
        await bob.sees(`${subject}stale`);
        await bob.inspect('listed-undo');

        await dev.sees('has changed since');
        await dev.inspect('stale-undo');
        await dev.click('Start this undo again');
        await dev.fill('Reason', 'INC-3');
        await dev.click('Propose');
        await dev.sees('It waits for an approver');
        await bob.open(dev.page.url().split('#/')[1]);
        await bob.click('Approve and save');
        await bob.sees('Saved as');
        await cluster.api(`PUT keys/${namespace}/size`, '9');

        await dev.sees('Approved by user:bob', 'size21');
        assert.equal(await dev.control('Start this undo again').count(), 0);
        await dev.inspect('approved-undo');
        await bob.open('proposals');
        await bob.sees(subject);
    });

    test('calls a proposal whose answer was lost a proposal, also after a reload', async (context) => {
        const { dev } = people;
        context.after(() => dev.page.unrouteAll());
        for (const [namespace, loseAnswer] of [
            ['prod/acme/unanswered', (route) => route.abort()],
            ['prod/acme/reloaded', () => dev.answer(/beforeunload/, true, () => dev.page.reload())],
        ]) {
            await dev.open(await undoView(namespace));
            await dev.fill('Reason', 'INC-4');
            const held = new Promise((resolve) => dev.page.route(/v1\/proposals\/.*because=/, resolve, { times: 1 }));
            await dev.click('Propose');
            const route = await held;
            await route.fetch();

            await loseAnswer(route);

            await dev.page.getByText(/^Your (save|proposal) w/).waitFor();
            assert.match(await dev.text(), /Your proposal was stored\./);
            assert.doesNotMatch(await dev.text(), /Your save|See who has it/);
            await dev.inspect('lost-proposal');
            await dev.page.getByRole('link', { name: 'See the proposal' }).click();
            await dev.sees(`Proposal for ${namespace}`, 'It waits for an approver');
            await dev.page.getByRole('button', { name: 'Dismiss' }).click();
        }
    });

    test('says what to do if a decision has no answer, and shows one that arrived', async () => {
        const { alice, bob } = people;
        const isDecision = (url) => url.searchParams.has('revision') && !url.searchParams.has('dryRun');
        for (const [i, [person, action, end]] of [
            [bob, 'Approve and save', 'Approved by user:bob'],
            [bob, 'Reject', /Closed by user:bob.*Rejected/],
            [alice, 'Withdraw', /Closed by user:alice.*Withdrawn/],
        ].entries()) {
            await person.open((await plant(`prod/acme/decided-${i}`, { size: '2' })).view);
            await person.fill('Why you', 'Too big');
            await person.page.route(isDecision, (route) => route.abort(), { times: 1 });
            await person.click(action);
            await person.sees('It is unknown whether your decision was stored', 'try again');

            await person.page.route(isDecision, (route) => route.fetch().then(() => route.abort()), { times: 1 });
            await person.click(action);

            await person.sees(end);
            assert.doesNotMatch(await person.text(), /unknown|Your save/);
        }
    });

    test('shows why a plaintext password is not stored in a proposal, and lets the proposer force it', async () => {
        const { dev, bob } = people;
        const namespace = 'prod/acme/plain';
        const publicKey = generateKeyPairSync('x25519').publicKey.export({ type: 'spki', format: 'der' }).subarray(-32).toString('base64');
        await cluster.api(`PUT keys/${namespace}/size`, '1');
        await dev.open(`text?ns=${namespace}&format=properties`);
        await dev.fill('Its own values', 'size=1\ndb.password=hunter2');
        await dev.click('Add to the draft');
        await dev.fill('Reason', 'A test account');
        // The preview has accepted it, so the refusal is that of the route that stores it.
        const seal = (route) => cluster.api(`PUT sealing/${namespace}/secrets`, { publicKey }).then(() => route.continue());
        await dev.page.route(/v1\/proposals\/.*because=/, seal, { times: 1 });

        await dev.click('Propose');

        await dev.page.locator('form', { hasText: 'looks like a new secret' }).waitFor();
        await dev.sees('[plaintext]');
        assert.deepEqual((await cluster.api(`GET history/proposals/${namespace}`)).commits, []);
        await dev.inspect('proposed-plaintext');
        await dev.page.getByLabel(/^Force it.*: plaintext$/).check();
        await dev.click('Propose');
        await dev.sees('It waits for an approver');
        await bob.open(dev.page.url().split('#/')[1]);
        await bob.sees('An approval overrules only: plaintext');
        await bob.click('Approve and save');
        await bob.sees('Saved as');
    });

    test('lets a proposer propose the end of a temporary value', async () => {
        const { dev, bob } = people;
        const namespace = 'prod/acme/temporary';
        await cluster.api(`PUT keys/${namespace}/size`, '1');
        await cluster.api(`PUT keys/${namespace}/size?expiresAfter=1h`, '2');

        await dev.open('pending');
        await dev.sees('need a proposal and its approval');
        await dev.click('End now');
        await dev.sees('size21');
        await dev.fill('Reason', 'The load is over');
        await dev.click('Propose');
        await dev.sees('It waits for an approver');
        await bob.open(dev.page.url().split('#/')[1]);
        await bob.click('Approve and save');

        await bob.sees('Saved as');
        assert.deepEqual(await stored(namespace), { size: '1' });
        assert.ok((await cluster.api('GET pending')).pending.every((each) => each.namespace !== namespace));
    });

    test('words the plan of a rollout for the console', async () => {
        const namespace = 'prod/acme/planned';
        const changes = [{ namespace, key: 'size', value: '3' }];
        await cluster.api('POST transactions', { changes, effectiveAt: new Date(Date.now() + 3_600_000) });
        const { view } = await plant(namespace, { size: '2' }, { mode: 'rollout', audience: 'requests', steps: '50%' });

        for (const person of [people.alice, people.bob]) {
            await person.open(view);

            await person.sees('can abort this rollout', 'cancel it under Pending');
            assert.doesNotMatch(await person.text(), /\d{19}|\dZ|confab pending/);
        }
    });

    test('shows the values of an approved proposal, and copies one whose rollout was aborted', async () => {
        const { alice, bob } = people;
        const values = { size: '2', 'db.password': 'hunter2' };
        const { view } = await plant('prod/acme/aborted', values, { mode: 'rollout', audience: 'requests', steps: '50%' });
        await bob.open(view);
        await bob.click('Approve and save');
        await bob.page.waitForURL(/#\/rollout/);
        await alice.open(view);
        await alice.sees('Approved by user:bob', 'size2');
        assert.doesNotMatch(await alice.page.content(), /hunter2/);
        await alice.inspect('proposal-approved');

        await cluster.api(`POST rollouts/${bob.page.url().split('id=')[1]}/actions/abort`);
        await alice.click('Copy into my draft');

        await alice.sees('sizenone2');
        await alice.answer(/Discard/, true, () => alice.click('Discard the draft'));
    });

    test('calls a rejected proposal rejected, and counts no unused reason as a draft', async () => {
        const { bob, carol } = people;
        const { view } = await plant('prod/acme/rejected', { size: '2' });
        for (const person of [bob, carol]) {
            await person.open(view);
            await person.fill('Why you reject it', 'Too big');
        }

        await bob.click('Reject');

        await carol.sees(/acme\/rejectedrejected/, 'Closed by user:bob');
        await carol.inspect('proposal-rejected');
        await carol.open('draft');
        await carol.sees('Your draft is empty');
        assert.doesNotMatch(await carol.text(), /Draft\s*1|Unfinished/);
    });

    test('shows the approver the codes that a proposal asks for, and forces those', async () => {
        const { alice, bob } = people;
        const namespace = 'prod/acme/forced';
        await cluster.api(`PUT keys/${namespace}/pwd`, 'a');
        await alice.open(`text?ns=${namespace}&format=properties`);
        await alice.fill('Its own values', 'pwd=a${b}');
        await alice.click('Add to the draft');
        await alice.sees('[placeholder]');
        assert.ok(await alice.control('Propose').isDisabled());
        await alice.page.getByLabel(/^Force it.*: placeholder$/).check();
        await alice.fill('Reason', 'It is meant');
        await alice.inspect('proposed-force');
        await alice.click('Propose');
        await alice.sees('nobody can approve their own proposal', 'The proposer asks to force this');

        await bob.open(alice.page.url().split('#/')[1]);
        await bob.sees('The node writes this', /The proposer asks to force this.*the value of pwd.*\[placeholder]/);
        await bob.inspect('asked-force-of-node');
        await bob.click('Approve and save');

        await bob.sees('Saved as');
        assert.deepEqual(await stored(namespace), { pwd: 'a${b}' });
        assert.match((await cluster.api(`GET history/${namespace}`)).commits[0].reason, /It is meant \(forced\)$/);
    });

    test('says that nothing was written if a proposal was only removed as approved', async () => {
        const { alice } = people;
        const namespace = 'prod/acme/billing';
        const { id } = await propose(namespace);

        const removal = `keys/proposals/${namespace}/proposal-${id}-secret?because=Approved+for+the+node+to+write`;
        assert.equal(await sendAs('bob', 'DELETE', removal), 200);

        await alice.sees('The history has no write of it', 'Copy into my draft');
        assert.deepEqual(await stored(namespace), { size: '1' });
    });

    test('finds the write after a lost answer', async () => {
        const { bob } = people;
        await bob.open((await propose('prod/acme/lost')).view);
        await bob.sees('The node writes this');
        await bob.page.route(isApproval, (route) => route.fetch().then(() => route.abort()));

        await bob.click('Approve and save');

        await bob.sees('Approved by user:bob');
        await bob.page.unroute(isApproval);
    });

    test('switches a flag off only with a second person', async () => {
        const { alice, bob } = people;
        const namespace = 'prod/acme/shop';
        await cluster.api(`PUT keys/${namespace}/flags.search`, 'true');
        await alice.open(`flags?ns=${namespace}`);
        await alice.page
            .getByRole('button', { name: /Switch off/ })
            .first()
            .click();
        await alice.sees('flags.search', 'accept this');
        await alice.fill('Reason', 'Too slow');
        await alice.click('Propose');
        await alice.sees('nobody can approve their own proposal');
        assert.deepEqual(await stored(namespace), { 'flags.search': 'true' });

        await bob.open(alice.page.url().split('#/')[1]);
        await bob.sees('The node writes this');
        await bob.click('Approve and save');

        await bob.sees('Saved as');
        assert.match((await stored(namespace))['flags.search'], /^false/);
        assert.match((await cluster.api(`GET history/${namespace}`)).commits[0].reason, /Too slow \(flag off\)$/);
    });

    test('lets a stale rollback be proposed again', async () => {
        const { dev } = people;
        const ns = 'prod/acme/back';
        const { revision } = await cluster.api(`PUT keys/${ns}/size`, '1');
        await cluster.api(`PUT keys/${ns}/size`, '2');
        await proposeWayBack(`rollback?ns=${ns}&to=${revision}`);
        await cluster.api(`PUT keys/${ns}/size`, '3');
        await dev.sees(`It rolls ${ns} back to revision ${revision}`, 'has changed since');
        await dev.click('Start this rollback again');
        await dev.sees(`Roll ${ns} back to revision ${revision}`);
    });
});
