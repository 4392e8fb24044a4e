// Whether the user may save changes, or at least propose them.
import { useApi, useMissingGrant } from '../api.js';
import { commonPrefix, covers, homeOf, root } from './names.js';

/** `missing` is the grant to ask for if they may do neither. @param {string[]} namespaces */
export function useDraftRights(namespaces) {
    const toSave = useMissingGrant(namespaces);
    const prefix = commonPrefix(namespaces);
    const { data } = useApi('MissingRight', root && prefix ? 'rights' : '', { query: { namespace: homeOf(prefix), right: 'WRITE' } });
    const seals = useApi('Sealing', root ? 'sealing' : '').data?.prefixes;
    const isSealed = seals?.some((seal) => namespaces.some((namespace) => covers(seal.prefix, namespace)));
    const mayPropose = Boolean(data && !data.missing && seals && !isSealed);
    const toPropose = data?.missing ? `. To propose changes, WRITE on ${homeOf(prefix)} is enough` : '';
    const missing = toSave && toSave + (isSealed ? ', and sealed values cannot be proposed' : toPropose);
    return { mayPropose, mustPropose: mayPropose && Boolean(toSave), missing: mayPropose ? undefined : missing };
}
