// Which nodes have a revision, and what they make of it.
import { h } from '../preact.js';
import { useApi } from '../api.js';
import { all, badge, count, link, loaded, note, row, table } from '../ui.js';
import { hiddenWarnings, isAmongHidden, restartDetails, restartState } from './hidden-and-restarts.js';

/** Adds the clients to the lists of nodes, named as in `hiddenKeys`. @param {Api['Adoption']} adoption */
function withClients({ clients, ...nodes }) {
    const named = (/** @type {string} */ name) => `${name} (client)`;
    const rejections = Object.entries(clients?.rejecting ?? {}).map(([name, why]) => /** @type {const} */ ([named(name), why]));
    return {
        applied: nodes.applied.concat(clients?.applied.map(named) ?? []),
        rejecting: { ...nodes.rejecting, ...Object.fromEntries(rejections) },
        pending: nodes.pending.concat(clients?.pending.map(named) ?? []),
        silent: nodes.silent.concat(clients?.silent.map(named) ?? []),
        restarts: nodes.restarts.concat(clients?.restarts ?? []),
    };
}

/** @param {import('../ui.js').ViewProps} props */
export function Arrival({ at: { revision, ns, also } }) {
    const namespaces = [ns, ...(also?.split('\n') ?? [])].filter(Boolean);
    const adoption = useApi('Adoption', 'adoption', { query: { revision }, everyMillis: 5000 });
    return all(
        h('h1', null, `Saved as revision ${revision}`),
        loaded(adoption, (answer) => {
            const { vanished = [], hiddenKeys = [], hiddenKeysUnknown = [], clients } = answer;
            const { applied, rejecting, pending, silent, restarts } = withClients(answer);
            const rejections = Object.entries(rejecting);
            const total = applied.length + rejections.length + pending.length + silent.length + vanished.length;
            const clientCount = clients
                ? clients.applied.length + Object.keys(clients.rejecting).length + clients.pending.length + clients.silent.length
                : 0;
            const ofClients = clients ? ` and ${clients.applied.length} of ${count(clientCount, 'client')}` : '';
            const hiding = new Set(hiddenKeys.flatMap(({ nodes }) => nodes));
            const rows = [
                ...rejections.map(([node, why]) => [node, badge('bad', 'rejects it'), why]),
                ...restarts
                    .filter((each) => !ns || namespaces.includes(each.namespace))
                    .filter((each) => !isAmongHidden(hiddenKeys, each.node, each))
                    .map((each) => [each.node, badge('warn', restartState(each.bean)), restartDetails(each)]),
                ...pending.map((node) => [node, badge('info', 'not yet'), '']),
                ...[...silent, ...vanished].map((node) => [
                    node,
                    badge('warn', 'does not answer'),
                    'It may be running without the change.',
                ]),
                ...applied.map((node) => [node, hiding.has(node) ? badge('warn', 'applied, but hidden') : badge('good', 'applied'), '']),
            ];
            return [
                note(
                    applied.length === total ? 'good' : 'warn',
                    `Applied by ${answer.applied.length} of ${count(total - clientCount, 'node')}${ofClients}.`,
                    rejections.length > 0 && ' A node that rejects a value keeps its last good one, and may fail at its next start.',
                ),
                hiddenWarnings(hiddenKeys).map((warning) => note('warn', warning)),
                hiddenKeysUnknown.length > 0 &&
                    note(
                        'info',
                        `${count(hiddenKeysUnknown.length, 'node')} of a release before 0.8.0 cannot say whether something hides the change.`,
                    ),
                table(['Node', 'State', 'Details'], rows),
            ];
        }),
        namespaces.map((name) =>
            row(
                link(`Back to ${name}`, 'browse', { ns: name }),
                link('Roll back this and later changes', 'rollback', { ns: name, to: Number(revision) - 1 }),
            ),
        ),
    );
}
