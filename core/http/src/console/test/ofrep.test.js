// OpenFeature's own providers for browsers and for Node.js, against confab agent --ofrep.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { OFREPProvider } from '@openfeature/ofrep-provider';
import { OpenFeature } from '@openfeature/server-sdk';
import { Cluster } from './cluster.js';
import { startBrowser } from './person.js';

const WEB = 'prod/web';
const MODULES = {
    '@openfeature/core': '/node_modules/@openfeature/core/dist/esm/index.js',
    '@openfeature/web-sdk': '/node_modules/@openfeature/web-sdk/dist/esm/index.js',
    '@openfeature/ofrep-core': '/node_modules/@openfeature/ofrep-web-provider/node_modules/@openfeature/ofrep-core/index.esm.js',
    '@openfeature/ofrep-web-provider': '/node_modules/@openfeature/ofrep-web-provider/index.esm.js',
};

const cluster = new Cluster();
let agent;
let browser;
let shop;

/** A page that runs the guide's example. Its title has the flag. */
function page() {
    const example = fs.readFileSync('../../../../docs/guide/flags.md', 'utf8').match(/```js\n(.*?)```/s)[1];
    return `<script type="importmap">${JSON.stringify({ imports: MODULES })}</script><script type="module">
        const userId = 'ann';
        window.rendered = [];
        const render = (isNew) => {
            window.rendered.push(isNew);
            document.title = 'new-login: ' + isNew;
        };
        ${example.replace('https://flags.example', agent)}
        window.OpenFeature = OpenFeature;
    </script>`;
}

function serveShop(request, response) {
    const isModule = Object.values(MODULES).includes(request.url);
    response.writeHead(200, { 'Content-Type': isModule ? 'text/javascript' : 'text/html' });
    response.end(isModule ? fs.readFileSync(`.${request.url}`) : page());
}

const shopUrl = (host = '127.0.0.1') => `http://${host}:${shop.address().port}/`;
const nextPoll = (tab) => tab.waitForResponse((response) => response.status() === 304, { timeout: 60_000 });
const shows = (tab, isNew) => tab.waitForFunction((title) => document.title === title, `new-login: ${isNew}`, { timeout: 60_000 });

describe('OFREP', { timeout: 600_000 }, () => {
    before(async () => {
        shop = http.createServer(serveShop).listen(0, '127.0.0.1');
        await Promise.all([once(shop, 'listening'), cluster.start(1)]);
        const values = {
            'flags.new-login': 'true if tier = beta; false',
            'flags.web.columns': '3 if company.plan = pro; 1',
            'flags.web.theme': 'early if signed-up < 1767225600; late',
            'flags.web.typo': 'true if',
            'flags.private': 'true',
        };
        await cluster.api(`PATCH namespaces/${WEB}`, { values });
        fs.writeFileSync(path.join(cluster.home, 'token'), await cluster.provider.token('root'));
        agent = await cluster.startAgent(WEB, '--ofrep-flags=web.*,new-login', `--ofrep-origins=${shopUrl()}`);
        browser = await startBrowser();
    });

    after(() => Promise.all([browser?.close(), shop.close().closeAllConnections(), OpenFeature.close(), cluster.stop()]));

    test('gives Node.js each type and each error', async () => {
        await OpenFeature.setProviderAndWait(new OFREPProvider({ baseUrl: `${agent}/` }));
        const flags = OpenFeature.getClient();

        assert.equal(await flags.getBooleanValue('new-login', false, { targetingKey: 'ann', tier: 'beta' }), true);
        assert.equal(await flags.getNumberValue('web.columns', 0), 1);
        assert.equal(await flags.getNumberValue('web.columns', 0, { company: { plan: 'pro' } }), 3);
        assert.equal(await flags.getStringValue('web.theme', '', { 'signed-up': new Date('2025-12-31') }), 'early');
        const errors = ['web.typo', 'private', 'web.theme'].map(async (name) => (await flags.getBooleanDetails(name, false)).errorCode);
        assert.deepEqual(await Promise.all(errors), ['PARSE_ERROR', 'FLAG_NOT_FOUND', 'TYPE_MISMATCH']);
    });

    test('changes an open page of another origin when the flag is switched off', async () => {
        const tab = await browser.newPage();
        await tab.goto(shopUrl());
        await shows(tab, true);
        await nextPoll(tab);

        await cluster.confab(`flag off ${WEB} new-login --token-file=token`);
        await shows(tab, false);

        await cluster.confab(`flag on ${WEB} new-login --wait --token-file=token`);
        await shows(tab, true);
        await tab.evaluate(() => window.OpenFeature.setContext({ targetingKey: 'ann', tier: 'free' }));
        await shows(tab, false);
        await tab.close();
    });

    test('does not start a page from the answer that it stored before the flag was switched off', async () => {
        const tab = await browser.newPage();
        await tab.goto(shopUrl());
        await shows(tab, true);
        await tab.goto('about:blank');
        await cluster.confab(`flag off ${WEB} new-login --token-file=token`);

        await tab.goto(shopUrl());
        await nextPoll(tab);

        assert.deepEqual(new Set(await tab.evaluate(() => window.rendered)), new Set([false]));
        await tab.close();
        await cluster.confab(`flag on ${WEB} new-login --wait --token-file=token`);
    });

    test('reaches a page whose first request has failed', async () => {
        const tab = await browser.newPage();
        await tab.route(`${agent}/**`, (route) => route.abort());
        await tab.goto(shopUrl());
        await shows(tab, false);

        await tab.unrouteAll();

        await shows(tab, true);
        await tab.close();
    });

    test('gives a page of an origin that was not named no flags', async () => {
        const tab = await browser.newPage();
        const refusal = tab.waitForEvent('console', (message) => message.text().includes('blocked by CORS policy'));

        await tab.goto(shopUrl('localhost'));

        await refusal;
        await shows(tab, false);
    });
});
