// Whether the user may save changes, or at least propose them.
import { useApi, useMissingGrant } from '../reading.js';
import { commonPrefix, covers, homeOf, root } from './names.js';

/** Whether the user may approve others' proposals for all of them without WRITE, if the node allows it. @param {string[]} namespaces */
export function useIsApprover(namespaces) {
    const query = { namespace: namespaces.map(homeOf), right: 'SCHEMA' };
    const { data } = useApi('MissingRight', root && namespaces.length > 0 ? 'rights' : '', { query });
    return Boolean(data && !data.missing);
}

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
