// Providers on loopback that follow the documentation of their namesakes, in what matters to the console.
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { SignJWT, exportJWK, generateKeyPair } from 'jose';

const ENTRA_SCOPE = 'api://confab/config';

/** `claims` gives those of an access token for a request, or nothing for an opaque token. */
const KINDS = {
    auth0: {
        path: '/',
        typ: 'JWT',
        needsOffline: true,
        rotates: true,
        claims: ({ audience }) => audience && { aud: [audience, 'userinfo'] },
    },
    cognito: {
        path: '/eu-west-1_pool',
        hasOtherHost: true,
        omitsScope: true,
        claims: () => ({ client_id: 'console', token_use: 'access' }),
    },
    entra: {
        path: '/tenant/v2.0',
        typ: 'JWT',
        needsOffline: true,
        needsScopeAgain: true,
        grantedScope: ENTRA_SCOPE,
        rotates: true,
        claims: ({ scope }) => ({ aud: scope.includes(ENTRA_SCOPE) ? 'api-client-id' : 'graph' }),
    },
    okta: { path: '/oauth2/default', needsOffline: true, rotates: true, claims: () => ({ aud: 'api://default', cid: 'console' }) },
    google: { path: '', hasOtherHost: true, needsSecret: true, claims: () => undefined },
};

export class MockProvider {
    /** One of `down`, `hanging`, `denied` and `opaque`, or empty. */
    fault = '';

    renewals = 0;

    /** The requests of users, by their codes and refresh tokens. */
    grants = new Map();

    static async start(name, tls) {
        const provider = Object.assign(new MockProvider(), KINDS[name], { keys: await generateKeyPair('RS256') });
        provider.servers = [0, 1].map(() => https.createServer(tls, (...exchange) => provider.serve(...exchange)).listen(0, '127.0.0.1'));
        await Promise.all(provider.servers.map((server) => once(server, 'listening')));
        const [own, other] = provider.servers.map((server) => `https://localhost:${server.address().port}`);
        return Object.assign(provider, { issuer: own + provider.path, host: provider.hasOtherHost ? other : own });
    }

    stop() {
        this.servers.forEach((server) => server.close().closeAllConnections());
    }

    async serve(request, response) {
        const { pathname, searchParams } = new URL(request.url, this.host);
        const json = (body) =>
            response
                .writeHead(body.error ? 400 : 200, { 'Content-Type': 'application/json', 'Access-Control-Allow-Origin': '*' })
                .end(JSON.stringify(body));
        if (this.fault === 'down') {
            request.socket.destroy();
        } else if (this.fault === 'hanging') {
            request.resume();
        } else if (pathname === `${this.path.replace(/\/$/, '')}/.well-known/openid-configuration`) {
            const { issuer, host } = this;
            json({
                issuer,
                authorization_endpoint: `${host}/authorize?policy=staff`,
                token_endpoint: `${host}/token`,
                jwks_uri: `${host}/keys`,
            });
        } else if (pathname === '/authorize') {
            const asked = Object.fromEntries(searchParams);
            response
                .writeHead(302, {
                    Location: `${asked.redirect_uri}?${new URLSearchParams({ ...this.authorize(asked), state: asked.state })}`,
                })
                .end();
        } else if (pathname === '/token') {
            json(await this.issue(Object.fromEntries(new URLSearchParams(await text(request)))));
        } else {
            json(pathname === '/keys' ? { keys: [await exportJWK(this.keys.publicKey)] } : { error: 'not_found' });
        }
    }

    authorize(asked) {
        if (this.fault === 'denied') {
            return { error: 'access_denied', error_description: 'The user "alice" is not assigned.' };
        }
        const isWrong = asked.policy !== 'staff' || (!this.needsOffline && asked.scope.includes('offline_access'));
        return isWrong ? { error: 'invalid_request' } : { code: this.grant(asked) };
    }

    grant(asked) {
        const secret = `${randomUUID()}+/=`;
        this.grants.set(secret, asked);
        return secret;
    }

    async issue({ code, code_verifier, refresh_token, scope }) {
        const asked = this.grants.get(code ?? refresh_token);
        if (this.needsSecret) {
            return { error: 'invalid_request', error_description: 'client_secret is missing.' };
        } else if (!asked || (code && asked.code_challenge !== createHash('sha256').update(code_verifier).digest('base64url'))) {
            this.grants.clear();
            return { error: 'invalid_grant' };
        } else if (!code && this.needsScopeAgain && !scope) {
            return { error: 'invalid_request' };
        }
        const isUsedUp = (code || this.rotates) && this.grants.delete(code ?? refresh_token);
        const claims = this.fault !== 'opaque' && this.claims(asked);
        this.renewals += code ? 0 : 1;
        return {
            token_type: 'Bearer',
            expires_in: 3600,
            scope: this.omitsScope ? undefined : (this.grantedScope ?? asked.scope),
            access_token: claims ? await this.sign(claims) : randomUUID(),
            id_token: await this.sign({ aud: 'console', nonce: code && asked.nonce, auth_time: this.renewals + 1 }),
            refresh_token: isUsedUp && (!this.needsOffline || asked.scope.includes('offline_access')) ? this.grant(asked) : undefined,
        };
    }

    sign(claims) {
        return new SignJWT({ iss: this.issuer, sub: 'alice', jti: randomUUID(), ...claims })
            .setExpirationTime('1h')
            .setProtectedHeader({ alg: 'RS256', typ: this.typ })
            .sign(this.keys.privateKey);
    }
}
