// The user's token. It lives in this tab's sessionStorage, so that it outlasts a reload and nothing else.
import { Shared } from './preact.js';

/** Clusters behind one proxy share the origin, but not the path. @param {string} name */
export const storageKey = (name) => `confab:${location.pathname}:${name}`;

export const session = new Shared({ token: sessionStorage.getItem(storageKey('token')) ?? '', notice: '' });

/** @type {{issuer?: string, clientId: string, scope: string}} */
export const provider = await (await fetch('login.json')).json();

/** The client that renews the token. @type {Promise<import('keycloak-js').default> | undefined} */
let client;

/** The refresh token in the provider's last answer. */
let issued = '';

// Adapts keycloak-js, the only user of this class, to other providers: they allow no cookies in requests for tokens, and it cannot
// parse a refresh token that is no JWT.
window.XMLHttpRequest = class extends XMLHttpRequest {
    /** @param {XMLHttpRequestBodyInit} [body] */
    send(body) {
        this.withCredentials = false;
        super.send(body);
    }

    get responseText() {
        const { refresh_token, ...rest } = JSON.parse(this.response);
        issued = refresh_token ?? '';
        return JSON.stringify(rest);
    }
};

/** @param {string} token empty to log out */
export function setToken(token, notice = '') {
    client = undefined;
    sessionStorage.removeItem(storageKey('refresh'));
    sessionStorage.setItem(storageKey('token'), token);
    session.set({ token, notice });
}

/** Returns the token, renewed if the provider allows that. */
export async function currentToken() {
    if (sessionStorage.getItem(storageKey('refresh'))) {
        await renew().catch(() => sessionStorage.removeItem(storageKey('refresh')));
    }
    return sessionStorage.getItem(storageKey('token'));
}

async function renew() {
    const asked = (client ??= connect());
    const connected = await asked;
    const refreshToken = sessionStorage.getItem(storageKey('refresh')) ?? '';
    connected.refreshToken = encodeURIComponent(refreshToken);
    if ((await connected.updateToken(30)) && asked === client) {
        sessionStorage.setItem(storageKey('token'), connected.token ?? '');
        sessionStorage.setItem(storageKey('refresh'), issued || refreshToken);
    }
}

export async function logInAtProvider() {
    sessionStorage.setItem(storageKey('return'), location.hash);
    const hasLoggedOut = sessionStorage.getItem(storageKey('user')) === '';
    await (await connect()).login({ redirectUri: location.origin + location.pathname, prompt: hasLoggedOut ? 'login' : undefined });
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
            sessionStorage.setItem(storageKey('refresh'), issued);
            client = Promise.resolve(connected);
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
            `The login at ${provider.issuer} failed: ${error?.error_description ?? error?.error ?? 'it must be reachable, allow this origin, and issue access tokens as JWTs'}.`,
        );
    });
    return made;
}
