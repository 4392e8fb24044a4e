// The user's token. It lives in this tab's sessionStorage, so that it outlasts a reload and nothing else.
import { Shared } from './preact.js';
import { isRevoked, loginAddress, provider, redeem, renew } from './provider.js';

const RETRY_MILLIS = 10_000;

/** Clusters behind one proxy share the origin, but not the path. @param {string} name */
export const storageKey = (name) => `confab:${location.pathname}:${name}`;

/** Changes with each login and logout, but not with a renewal. */
export const session = new Shared({ token: sessionStorage.getItem(storageKey('token')) ?? '', notice: '' });

/** The user whose draft, input and other state this tab has. It outlasts their login, since they may log in again. Empty after a logout. */
export const owner = new Shared(sessionStorage.getItem(storageKey('user')));

/** One at a time: a provider that rotates refresh tokens revokes one that is used twice. @type {Promise<void> | undefined} */
let renewing;

/** Whether the tab goes to the provider, and will be back. */
export let isLeavingForLogin = false;
addEventListener('pageshow', () => (isLeavingForLogin = false));

/** @param {string} token empty to log out */
export function setToken(token, notice = '') {
    store({ token });
    session.set({ token, notice });
}

/** Returns state that begins anew when the tab gets another owner. @template T @param {T} initial */
export function ofUser(initial) {
    const state = new Shared(initial);
    owner.addEventListener('change', () => state.set(initial));
    return state;
}

/** Ends all state of the earlier owner, in memory and in the storage. @param {string} user empty for nobody */
export function handTabTo(user) {
    const login = ['token', 'renewal'].map(storageKey);
    const stored = Object.keys(sessionStorage).filter((key) => key.startsWith(storageKey('')) && !login.includes(key));
    stored.forEach((key) => sessionStorage.removeItem(key));
    sessionStorage.setItem(storageKey('user'), user);
    owner.set(user);
}

/** Returns the token. It waits for the provider only if that has expired. */
export async function currentToken() {
    /** @type {import('./provider.js').Renewal | null} */
    const renewal = JSON.parse(sessionStorage.getItem(storageKey('renewal')) ?? 'null');
    if (renewal && Date.now() >= renewal.dueAt) {
        renewing ??= renewToken(renewal).finally(() => (renewing = undefined));
        if (Date.now() >= renewal.expiresAt) {
            await renewing;
        }
    }
    return sessionStorage.getItem(storageKey('token'));
}

/** @param {import('./provider.js').Renewal} renewal */
async function renewToken(renewal) {
    const asked = session.value;
    const login = await renew(renewal).catch((error) => ({
        token: sessionStorage.getItem(storageKey('token')) ?? '',
        renewal: isRevoked(error) ? undefined : { ...renewal, dueAt: Date.now() + RETRY_MILLIS },
    }));
    if (asked === session.value) {
        store(login);
    }
}

/** @param {import('./provider.js').Login} login */
function store({ token, renewal }) {
    sessionStorage.setItem(storageKey('token'), token);
    sessionStorage.setItem(storageKey('renewal'), JSON.stringify(renewal ?? null));
}

export async function logInAtProvider() {
    sessionStorage.setItem(storageKey('return'), location.hash);
    const hasLoggedOut = owner.value === '';
    const url = await loginAddress(hasLoggedOut);
    isLeavingForLogin = true;
    location.assign(url);
}

/** Takes a token or the provider's answer out of the address. */
export async function completeLogin() {
    const { hash, href, search } = location;
    if (hash.startsWith('#token=')) {
        setToken(hash.slice('#token='.length));
        history.replaceState(null, '', location.pathname);
    } else if (provider.issuer && /[?&](state|error)=/.test(search)) {
        history.replaceState(null, '', location.pathname + (sessionStorage.getItem(storageKey('return')) ?? ''));
        await redeem(href).then(
            (login) => {
                store(login);
                session.set({ token: login.token, notice: '' });
            },
            (error) => session.set({ ...session.value, notice: error.message }),
        );
    }
}
