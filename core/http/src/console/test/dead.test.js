// What the pages say of instances that have died, and of those that do not read a namespace.
import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { Cluster, SPARE_ADDRESS } from './cluster.js';
import { Person, startBrowser } from './person.js';

const WEB = 'prod/acme/web';
const cluster = new Cluster();
const ADDED = 'prod/shared/db';
const agents = {};
let browser, person, revision;

async function logIn(user, view) {
    person = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token(user)}`);
    await person.open(view);
}

async function untilDead(name) {
    for (let polls = 0; !(await cluster.api('GET status')).vanished.includes(name); polls++) {
        assert.ok(polls < 120, `expected ${name} to be dead within a minute`);
        await pause(500);
    }
}

describe('the agents of two tenants', { timeout: 600_000 }, () => {
    before(async () => {
        cluster.nodeOptions = { 'status-page': SPARE_ADDRESS };
        [browser] = await Promise.all([startBrowser(), cluster.start(1)]);
        await cluster.api('PUT grants?principal=user:alice&namespace=prod/acme&right=WRITE');
        await cluster.api('PUT grants?principal=cert:localhost&namespace=prod&right=READ');
        await cluster.api('PATCH namespaces/prod/globex/web', { values: { size: 1 } });
        ({ revision } = await cluster.api(`PATCH namespaces/${WEB}`, { values: { size: 1 } }));
        await cluster.api(`PATCH namespaces/${ADDED}`, { values: { pool: 1 } });
        const start = async (tenant) => {
            const words = [`prod/${tenant}/web`, `--node=${tenant}-1`, '--check=true'];
            words.push(...(tenant === 'globex' ? [`--all-layers=prod/globex/web,prod/globex,${ADDED},prod,global`] : []));
            agents[tenant] = await cluster.startFileAgent(`${tenant}.properties`, ...words);
        };
        await Promise.all(['acme', 'globex'].map(start));
    });

    afterEach(async () => {
        await person.page.close();
        assert.deepEqual(person.errors, []);
    });

    after(() => Promise.all([browser?.close(), cluster.stop()]));

    test('are counted only for the namespace that they read', async () => {
        await logIn('alice', `arrival?ns=${WEB}&revision=${revision}`);
        await person.sees('Applied by 1 of 1 node.', 'acme-1applied');
        assert.doesNotMatch(await person.text(), /globex|config-0/);
        assert.ok((await person.greens()) > 0);
    });

    test('are well in a rollout if they have a check, and listed if they read its namespace', async () => {
        const { id } = await cluster.api('POST rollouts', { namespaces: { [WEB]: { values: { size: 2 } } }, steps: ['1'], observe: '1h' });
        try {
            await logIn('root', `rollout?id=${id}`);
            await person.sees('acme-1well for', 'Show 2 more nodes');
            assert.doesNotMatch(await person.page.locator('main').innerText(), /globex-1|config-0/);
            await person.inspect('rollout-readers');
            await person.click('Show 2 more nodes');
            await person.sees('config-0it runs no application');
        } finally {
            await cluster.api(`POST rollouts/${id}/actions/abort`);
        }
    });

    test('have no green tile just after a kill', async () => {
        await logIn('root', 'browse');
        Object.values(agents).forEach((agent) => agent.kill('SIGKILL'));
        // As long as the failure detector has not noticed it.
        await person.page.route(/v1\/status\?/, async (route) => {
            const json = await (await route.fetch()).json();
            json.nodes.forEach((node) => (node.state = 'alive'));
            await route.fulfill({ json });
        });
        await person.open('cluster');
        await person.sees('acme-1');
        assert.equal(await person.greens(), 0);
        await person.sees('acme-1does not answer');
        await person.page.unrouteAll({ behavior: 'ignoreErrors' });
    });

    test('are named in the first line of the cluster when they are dead', async () => {
        await untilDead('acme-1');
        await untilDead('globex-1');
        await logIn('root', 'cluster');
        await person.sees('acme-1dead');
        assert.equal(await person.greens(), 0);
        assert.match(await person.page.locator('main .note').first().innerText(), /acme-1, globex-1/);
        await person.inspect('cluster-dead');
    });

    test('leave no green on the status page of a node', async () => {
        person = await Person.at(browser, `http://${SPARE_ADDRESS}/`);
        await person.sees('acme-1');
        assert.equal(await person.page.locator('.good').count(), 0);
        await person.page.screenshot({ path: 'target/status-page-dead.png', caret: 'initial' });
    });

    test('are named to their own tenant when they are dead', async () => {
        await logIn('alice', `browse?ns=${WEB}`);
        await person.click('Check the applications');
        await person.sees('As of');
        assert.match(await person.text(), /No answer from acme-1/);
        assert.equal(await person.greens(), 0);
        await person.inspect('uptake-dead');

        await person.open(`arrival?ns=${WEB}&revision=${revision}`);
        await person.sees('Applied by 0 of 1 node.', 'acme-1does not answer');
        assert.doesNotMatch(await person.text(), /other node/);
        assert.equal(await person.greens(), 0);
        await person.inspect('arrival-dead');
        assert.doesNotMatch(person.received, /globex/);

        const { instances } = await cluster.api(`GET status/${WEB}`);
        assert.deepEqual(
            instances.map(({ name, namespaces, state }) => [name, namespaces, state]),
            [['acme-1', [WEB], 'silent']],
        );
    });

    test('count for a layer that they have added when they are dead, and not for other namespaces', async () => {
        const added = await cluster.api(`PATCH namespaces/${ADDED}`, { values: { pool: 2 } });
        await logIn('root', `arrival?ns=${ADDED}&revision=${added.revision}`);
        await person.sees('Applied by 0 of 1 node.', 'globex-1does not answer');

        const other = await cluster.api('PATCH namespaces/prod/initech', { values: { size: 1 } });
        await person.open(`arrival?ns=prod/initech&revision=${other.revision}`);
        await person.sees('No running application is known to read these values.');
        assert.doesNotMatch(await person.text(), /acme-1|globex-1|Warning/);
    });

    test('leave only a warning if one with unknown layers is dead, but then a flag may still be on', async () => {
        const [ns, { issuer }] = ['prod/acme/shop', cluster.provider];
        cluster.nodeOptions = {};
        await cluster.startNode(1, 1, { issuer, audience: 'confab', authority: 'ca.pem' }, { issuer, 'client-id': 'console' });
        const serving = cluster.processes.at(-1); // it may have read anything
        await cluster.api(`PATCH namespaces/${ns}`, { values: { 'flags.pay': true } });
        await cluster.startFileAgent('shop.properties', ns, '--node=shop-1');
        serving.kill('SIGKILL');
        await untilDead('config-1');
        const off = await cluster.api(`PATCH namespaces/${ns}`, { values: { 'flags.pay': false } });

        await logIn('alice', `arrival?ns=${ns}&revision=${off.revision}`);
        await person.sees('Applied by 1 of 1 node.', 'Warning: it is unknown whether 1 node');
        assert.ok((await person.greens()) > 0);
        assert.doesNotMatch(await person.text(), /config-1|acme-1|does not answer/);
        await person.inspect('arrival-unknown');

        await person.open(`switched?ns=${ns}&name=pay&to=off&revision=${off.revision}`);
        await person.sees('pay may still be on');
        await person.inspect('flag-switched-unknown');
    });
});
