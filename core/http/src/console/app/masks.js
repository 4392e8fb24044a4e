// Finds the secrets in the draft. Only the node knows what looks like one, so it is asked with a dry run.
import { send } from './api.js';

/**
 * Returns those changes with a mask for each secret, or for all if the node does not tell. One that equals its stored value gets none.
 * @param {string} namespace @param {import('./draft.js').Change[]} drafted
 */
export async function withMasks(namespace, drafted) {
    const changes = drafted.flatMap(({ key, value, mask }) => (value && !mask ? [{ namespace, key, value }] : []));
    if (changes.length === 0) {
        return drafted;
    }
    const tried = await send('Tried', 'transactions', { query: { dryRun: true }, body: { changes } }).catch(() => undefined);
    const shown = new Map(tried?.differences.flatMap((each) => each.changes).map(({ key, after }) => [key, after]));
    /** @param {import('./draft.js').Change} change */
    const isSecret = ({ key, value }) => (shown.has(key) ? shown.get(key) !== value : !tried?.accepted && shown.size === 0);
    return drafted.map((change) => (change.value && !change.mask && isSecret(change) ? { ...change, mask: '<hidden>' } : change));
}
