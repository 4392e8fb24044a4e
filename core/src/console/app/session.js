// The user's token. It lives in this tab's sessionStorage, so that it outlasts a reload and nothing else.
import { Shared } from './preact.js';

/** Clusters behind one proxy share the origin, but not the path. @param {string} name */
export const storageKey = (name) => `confab:${location.pathname}:${name}`;

export const session = new Shared({ token: sessionStorage.getItem(storageKey('token')) ?? '', notice: '' });

/** @type {{issuer?: string, clientId: string, scope: string}} */
export const provider = await (await fetch('login.json')).json();

/** @type {import('keycloak-js').default | undefined} */
let client;

// Adapts keycloak-js, the only user of this class, to other providers: they allow no cookies in requests for tokens, and it cannot
// keep a refresh token that is no JWT.
window.XMLHttpRequest = class extends XMLHttpRequest {
    /** @param {XMLHttpRequestBodyInit} [body] */
    send(body) {
        this.withCredentials = false;
        super.send(body);
    }

    get responseText() {
        return this.response.replace(/"refresh_token"(?!\s*:\s*"eyJ[\w-]+\.eyJ)/, '"opaque_refresh_token"');
    }
};

/** @param {string} token empty to log out */
export function setToken(token, notice = '') {
    client = undefined;
    sessionStorage.setItem(storageKey('token'), token);
    session.set({ token, notice });
}

/** Returns the token, renewed if the provider allows that. */
export async function currentToken() {
    if (client?.refreshToken && (await client.updateToken(30).catch(() => false))) {
        sessionStorage.setItem(storageKey('token'), client?.token ?? '');
    }
    return client?.token ?? session.value.token;
}

export async function logInAtProvider() {
    sessionStorage.setItem(storageKey('return'), location.hash);
    await (await connect()).login({ redirectUri: location.origin + location.pathname });
}

/** Takes a token or the provider's answer out of the address. */
export async function completeLogin() {
    if (location.hash.startsWith('#token=')) {
        setToken(location.hash.slice('#token='.length));
        history.replaceState(null, '', location.pathname);
    } else if (provider.issuer && new URLSearchParams(location.search).has('state')) {
        try {
            const connected = await connect();
            setToken(connected.token ?? '', connected.token ? '' : 'The login took too long. Try again.');
            client = connected;
        } catch (error) {
            setToken('', String(error));
        }
        history.replaceState(null, '', location.pathname + (sessionStorage.getItem(storageKey('return')) ?? ''));
    }
}

async function connect() {
    const made = new window.Keycloak({ oidcProvider: provider.issuer ?? '', clientId: provider.clientId });
    await made.init({ pkceMethod: 'S256', responseMode: 'query', checkLoginIframe: false, scope: provider.scope }).catch((error) => {
        throw new Error(
            `The login at ${provider.issuer} failed: ${error?.error ?? 'it must be reachable, allow this origin, and issue access tokens as JWTs'}.`,
        );
    });
    return made;
}
