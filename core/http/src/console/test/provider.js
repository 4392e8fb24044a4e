// A real OpenID provider on loopback, with a login page that asks only for a name.
import { once } from 'node:events';
import https from 'node:https';
import { SignJWT, exportJWK, generateKeyPair } from 'jose';
import Provider from 'oidc-provider';

export async function startProvider(tls, redirect) {
    const server = https.createServer(tls).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const issuer = `https://localhost:${server.address().port}`;
    const { privateKey } = await generateKeyPair('PS256');
    const provider = new Provider(issuer, {
        clients: [
            {
                client_id: 'console',
                redirect_uris: [redirect],
                token_endpoint_auth_method: 'none',
                grant_types: ['authorization_code', 'refresh_token'],
            },
        ],
        jwks: { keys: [await exportJWK(privateKey)] },
        clientBasedCORS: () => true,
        issueRefreshToken: () => true,
        extraTokenClaims: (_, token) => ({ email: `${token.accountId}@acme.example` }),
        features: {
            devInteractions: { enabled: false },
            resourceIndicators: {
                defaultResource: () => 'urn:confab',
                useGrantedResource: () => true,
                getResourceServerInfo: () => ({ scope: '', audience: 'confab', accessTokenFormat: 'jwt', jwt: { sign: { alg: 'PS256' } } }),
            },
        },
    });
    const serve = provider.callback();
    server.on('request', async (request, response) => {
        const accountId = new URL(request.url, issuer).searchParams.get('name');
        if (!request.url.startsWith('/interaction/')) {
            serve(request, response);
        } else if (!accountId) {
            response.setHeader('Content-Type', 'text/html').end('<form><input name="name" aria-label="Name"></form>');
        } else {
            const grant = new provider.Grant({ accountId, clientId: 'console' });
            grant.addOIDCScope('openid');
            await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
        }
    });
    /** A token as the provider would issue it, without a browser. */
    const token = (sub, seconds = 3600, claims = {}) =>
        new SignJWT({ iss: issuer, aud: 'confab', sub, exp: Math.floor(Date.now() / 1000) + seconds, ...claims })
            .setProtectedHeader({ alg: 'PS256' })
            .sign(privateKey);
    return { server, issuer, token };
}
