import assert from 'node:assert/strict';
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

describe('required approvals', { timeout: 600_000 }, () => {
    before(async () => {
        await cluster.start(1);
        for (const user of ['alice', 'bob', 'carol']) {
            await cluster.api(`PUT grants?principal=user:${user}&namespace=prod&right=READ`);
            await cluster.api(`PUT grants?principal=user:${user}&namespace=global&right=READ`);
            await cluster.api(`PUT grants?principal=user:${user}&namespace=${HOME}&right=SCHEMA`);
        }
        browser = await startBrowser();
        for (const user of ['alice', 'bob', 'carol']) {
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

    test('says that nothing was written if the node got no further than the removal', async () => {
        const { alice } = people;
        const namespace = 'prod/acme/billing';
        const { id } = await propose(namespace);

        const removal = `keys/proposals/${namespace}/proposal-${id}-secret?because=Approved+for+the+node+to+write`;
        assert.equal(await sendAs('bob', 'DELETE', removal), 200);

        await alice.sees('nothing was written', 'Copy into my draft');
        assert.deepEqual(await stored(namespace), { size: '1' });
    });

    test('finds the write after a lost answer', async () => {
        const { bob } = people;
        await bob.open((await propose('prod/acme/lost')).view);
        await bob.sees('The node writes this');
        const isApproval = (url) => url.pathname.includes('/approvals/') && !url.searchParams.has('dryRun');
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
