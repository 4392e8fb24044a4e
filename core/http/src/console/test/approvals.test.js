import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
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

const isApproval = (url) => url.pathname.includes('/approvals/') && !url.searchParams.has('dryRun');

describe('required approvals', { timeout: 600_000 }, () => {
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
});
