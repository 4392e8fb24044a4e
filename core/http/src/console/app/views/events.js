// The changes of the audit that are no values, in a user's words.
import { hasMask } from '../draft.js';
import { badge, link } from '../ui.js';
import { keyName, value } from '../values.js';

/** @typedef {Api['Audit']['commits'][number]} Commit */

/** @typedef {Commit['changes'][number]} Change */

/** What is set, changed or removed, by its name in the audit. @type {Record<string, string>} */
const NOUNS = {
    schema: 'rule',
    label: 'label',
    quota: 'quota',
    seal: 'key for sealing',
    source: 'published file',
    'pinned-voter': 'choice of a voter',
};

/** Records that other changes of the same commit explain. */
const BOOKKEEPING = ['value', 'rollout-note', 'rollout-label', 'scheduled'];

/** @param {Change} change @param {Commit} commit @param {boolean} hasSchedules whether those of the commit are shown already */
export function isShown({ what, namespace, after }, { movesByNamespace = {} }, hasSchedules) {
    if (what === 'rollout' || what === 'candidate') {
        return after !== undefined; // the end of a rollout has a record of its own
    } else if (what === 'order') {
        return !Object.hasOwn(movesByNamespace, namespace);
    }
    return what === 'dropped' ? !hasSchedules : !BOOKKEEPING.includes(what);
}

/** @param {Change} change @param {Commit} commit @param {import('../values.js').Reveal} reveal @returns {Children[]} */
export function eventParts({ what, namespace, key, before, after }, commit, reveal) {
    const step = [before, after].filter(Boolean).join(' → ');
    const verb = after === undefined ? 'removed' : before === undefined ? 'set' : 'changed';
    switch (what) {
        case 'expiry': {
            const written = commit.changes.find((each) => each.what === 'value' && each.namespace === namespace && each.key === key);
            const ifEqual = hasMask(written?.after ?? '') ? 'expiry removed' : 'no longer temporary'; // masked values may differ
            const isReplaced = written?.before !== written?.after;
            return [keyName(key), badge('warn', after ? 'temporary' : isReplaced ? 'temporary value ended' : ifEqual)];
        }
        case 'dropped':
            return [keyName(key), badge('bad', 'schedule dropped')];
        case 'grant':
            return [badge('info', after ? 'granted' : 'revoked'), `${step} ${after ? 'to' : 'from'} `, keyName(key)];
        case 'exact-read':
            return [badge('info', after ? 'granted' : 'revoked'), `READ, without those below, ${after ? 'to' : 'from'} `, keyName(key)];
        case 'access-mode':
            return [badge('info', 'grants'), (after ?? 'off').toLowerCase()];
        case 'limit':
            return [badge('info', 'limit'), keyName(key), step];
        case 'rules':
            return [badge('info', 'protocol version'), step];
        case 'rollout':
            return [link(`Rollout ${key}`, 'rollout', { id: key }), badge('info', after?.toLowerCase())];
        case 'candidate':
            return [keyName(key), badge('info', 'tried in a rollout'), after === '(remove)' ? 'its removal' : value(key, after, reveal)];
        case 'rollback':
            return [
                badge('info', after?.includes(' keys=') ? 'these keys rolled back' : 'rolled back'),
                after?.replace(/^to=(\d+).*/, 'to revision $1'),
            ];
        case 'order':
            return [badge('info', 'order changed')];
        case 'ended-step':
            return [badge('info', 'an emergency step ended')];
        case 'compaction':
            return [badge('info', key ? 'limit of the history' : 'old history dropped'), key && [keyName(key), step]];
        case 'continuation':
            return [badge('info', 'continued from a backup')];
        default:
            return [badge('info', `${NOUNS[what] ?? what} ${verb}`), key && what !== 'quota' && keyName(key)];
    }
}
