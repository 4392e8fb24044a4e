import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cluster } from './cluster.js';
import { Person, startBrowser } from './person.js';

test('says where a history begins, and that it leaves out the namespaces below', { timeout: 300_000 }, async (context) => {
    const cluster = new Cluster();
    const browser = await startBrowser();
    context.after(() => Promise.all([browser.close(), cluster.stop()]));
    cluster.environment.CONFAB_HISTORY_COMMITS = '2';
    await cluster.start(1);
    await cluster.api('PATCH namespaces/prod/orders', { values: { size: 1 } });
    for (let size = 0; size < 6; size++) {
        await cluster.api('PATCH namespaces/prod', { values: { size } });
    }
    await cluster.confab('label prod now');
    const root = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token('root')}`);

    await root.open('history?ns=prod');
    await root.sees('The complete history begins at revision', 'The namespaces below are left out');
    await root.inspect('history-begins');
    for (const view of ['difference?ns=prod&from=now', 'rollback?ns=prod&to=now']) {
        await root.open(view);
        await root.sees('The namespaces below are left out');
    }

    await root.open('history?ns=prod/orders');
    await root.fill('From', 'yesterday');
    await root.click('Show the difference');
    await root.sees('“yesterday” is no revision, label or time. Write a date as');
    await root.inspect('history-yesterday');
    await root.fill('From', String((await cluster.api('GET head')).revision));
    await root.fill('To', 'now');
    await root.click('Show the difference');
    await root.page.waitForURL(/difference\?ns=[^&]+&from=\d+$/);
    await root.open('difference?ns=prod/orders&from=yesterday');
    await root.sees('prod/orders has no revision label "yesterday"');

    await root.open('history?ns=prod/orders');
    await root.page
        .getByText(/history begins|left out/)
        .first()
        .waitFor({ state: 'detached' });
    await root.sees('Roll back to before this');
    assert.equal(await root.page.getByText(/history begins|left out/).count(), 0);
    assert.deepEqual(root.errors, []);
});

test('shows a dropped schedule with its reason', { timeout: 300_000 }, async (context) => {
    const cluster = new Cluster();
    const browser = await startBrowser();
    context.after(() => Promise.all([browser.close(), cluster.stop()]));
    await cluster.start(1);
    await cluster.api('PATCH schemas/prod/orders', { rules: { 'pool.size': 'type=integer' } });
    const changes = [{ namespace: 'prod/orders', key: 'pool.size', value: '5O' }];
    await cluster.api('POST transactions?force=true', { changes, effectiveAt: '2020-01-01T00:00:00Z' });
    const root = await Person.at(browser, `${cluster.url}#token=${await cluster.provider.token('root')}`);

    await root.open('history?ns=prod/orders');
    await root.sees('schedule dropped', 'it would break a rule', 'these keys were not changed', 'It broke the rule pool.size');
    await root.inspect('history-dropped');
    await root.open('browse');
    await root.sees('schedule dropped', 'it would break a rule');
    assert.deepEqual(root.errors, []);
});
