import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test } from 'node:test';
import { Cluster } from './cluster.js';
import { MockProvider } from './mock-providers.js';
import { Person, startBrowser } from './person.js';

/** The rows of docs/reference/permissions.md#identity-providers. */
const SETTINGS = {
    auth0: { tokens: { audience: 'confab' }, login: { audience: 'confab', scope: 'openid offline_access' } },
    cognito: { tokens: { audience: 'confab', 'client-id': 'console' } },
    entra: { tokens: { audience: 'api-client-id' }, login: { scope: 'openid profile offline_access api://confab/config' } },
    okta: { tokens: { audience: 'api://default' }, login: { scope: 'openid offline_access' } },
    google: { tokens: { audience: 'confab' } },
};

const cluster = new Cluster();
const providers = {};
const urls = {};
let browser;
let person;

async function logIn(name) {
    person = await Person.at(browser, urls[name]);
    await person.page.getByRole('button', { name: 'Log in at' }).click();
}

const token = () => person.page.evaluate(async () => (await import('./session.js')).currentToken());
const setClock = (minutesAhead) => person.page.clock.setSystemTime(Date.now() + minutesAhead * 60_000);

describe('the login', { timeout: 600_000 }, () => {
    before(async () => {
        const tls = await cluster.makeCertificates();
        const names = Object.keys(SETTINGS);
        for (const name of names) {
            providers[name] = await MockProvider.start(name, tls);
        }
        const tokens = names.map((name) => ({ name, issuer: providers[name].issuer, authority: 'ca.pem', ...SETTINGS[name].tokens }));
        const served = names.map(async (name, i) => {
            const { issuer, host, hasOtherHost } = providers[name];
            const login = { issuer, 'client-id': 'console', origins: hasOtherHost ? [host] : undefined, ...SETTINGS[name].login };
            urls[name] = await cluster.startNode(i, 1, tokens, login);
        });
        await Promise.all(served);
        await Promise.all(names.slice(0, -1).map((name) => cluster.confab(`access grant user@${name}:alice --everything ADMIN`)));
        await cluster.confab('access enforce --yes');
        browser = await startBrowser();
    });

    afterEach(async () => {
        Object.values(providers).forEach((provider) => Object.assign(provider, { fault: '', renewals: 0 }));
        await person.page.close();
        assert.deepEqual(person.errors, []);
    });

    after(() => Promise.all([browser?.close(), cluster.stop(), Object.values(providers).map((provider) => provider.stop())]));

    for (const name of ['auth0', 'cognito', 'entra', 'okta']) {
        test(`logs in at ${name}, renews the token once for all requests, and writes with it`, async () => {
            await logIn(name);
            await person.sees('Namespaces');
            const tokens = new Set([await token()]);
            for (const minutes of [61, 122]) {
                await person.page.reload();
                await person.sees('Namespaces');
                await setClock(minutes);
                (await Promise.all([token(), token(), token()])).forEach((each) => tokens.add(each));
            }
            assert.deepEqual([tokens.size, providers[name].renewals], [3, 2]);
            await person.open(`browse?ns=${name}`);
            await person.click('Add a key');
            await person.fill('Key', 'k');
            await person.click('Add to the draft', 'Review and save');
            await person.save();
            await person.sees('Saved as');
        });
    }

    for (const [name, fault, sentence] of [
        ['okta', 'down', 'that your browser reaches it'],
        ['okta', 'hanging', 'no answer in time'],
        ['okta', 'denied', 'The user "alice" is not assigned. Try again'],
        ['auth0', 'opaque', 'no signed JWT. Set confab.http-api.login.audience'],
        ['google', '', /client_secret is missing.*without a secret/],
    ]) {
        test(`says what to do if ${name} is ${fault || 'chosen'}`, async () => {
            providers[name].fault = fault;
            await logIn(name);
            await person.sees(sentence, 'Log in with this token');
        });
    }

    test('names an origin that the page may not reach', async (context) => {
        const { host } = providers.okta;
        context.after(() => (providers.okta.host = host));
        providers.okta.host = providers.cognito.host;
        await logIn('okta');
        await person.sees(`needs ${providers.cognito.host}`, 'confab.http-api.login.origins');
    });

    test('goes on with a valid token while the provider is down, and renews it afterwards', async () => {
        await logIn('okta');
        await person.sees('Namespaces');
        const first = await token();
        providers.okta.fault = 'down';
        await setClock(59.1);
        await person.page.reload();
        await person.sees('Namespaces');
        await setClock(61);
        assert.equal(await token(), first);
        providers.okta.fault = '';
        await setClock(62);
        assert.notEqual(await token(), first);
    });

    test('refuses an answer that this tab did not ask for', async () => {
        person = await Person.at(browser, `${urls.okta}?code=c&state=s`);
        await person.sees('not begun in this tab');
    });
});
