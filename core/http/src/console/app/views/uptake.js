// Which applications reject or hide a value of a namespace, or wait for a restart. It asks all nodes, so it does so only on a click.
import { h, useState } from '../preact.js';
import { send, useApi } from '../api.js';
import { Form, all, badge, count, muted, note, row, some, table, time } from '../ui.js';
import { keyName } from '../values.js';
import { hider, isAmongHidden, restartState } from './hidden-and-restarts.js';

const ROWS_MAX = 50;

/** @param {{ns: string, layer?: string[]}} props */
export function Uptake({ ns, layer }) {
    const right = useApi('MissingRight', 'rights', { query: { namespace: '*', right: 'READ' } }).data;
    const [found, setFound] = useState(/** @type {Children} */ (null));
    async function onSubmit() {
        setFound(null);
        const [status, origins] = await Promise.all([
            send('Status', 'status'),
            send('Origins', 'origins/-', { query: { namespaceName: ns, layer } }),
        ]);
        const answers = await Promise.all(
            origins.layers.map((name) => send('HiddenKeys', 'hidden-keys/-', { query: { namespaceName: name } })),
        );
        setFound(
            findings(
                status,
                origins,
                answers.flatMap(({ hiddenKeys }) => hiddenKeys),
            ),
        );
    }
    return right && !right.missing
        ? h(
              Form,
              { onSubmit },
              row(
                  h('button', null, 'Check the applications'),
                  muted('Asks all nodes for rejected and hidden values, and pending restarts.'),
              ),
              found,
          )
        : null;
}

/** @param {Api['Status']} status @param {Api['Origins']} origins @param {Api['Hidden'][]} hidden */
function findings({ nodes, vanished = [] }, { layers, keys }, hidden) {
    /** A rejection names no namespace. That of a missing key has no revision either, and is only counted. @param {{key: string, revision: number}} rejection */
    const isOfHere = ({ key, revision }) => keys[key]?.layers?.some((stored) => stored.revision === revision);
    const others = nodes.flatMap(({ rejectedValues = [] }) => rejectedValues.filter((rejection) => !isOfHere(rejection))).length;
    const rows = nodes.flatMap(({ node, rejectedValues = [], pendingRestarts = [] }) => [
        ...rejectedValues
            .filter(isOfHere)
            .map(({ key, reason, setting }) => [keyName(key), node, badge('bad', 'rejects it'), all(reason, muted(setting))]),
        ...pendingRestarts
            .filter((restart) => layers.includes(restart.namespace) && !isAmongHidden(hidden, node, restart))
            .map(({ key, bean }) => [keyName(key), node, badge('warn', restartState(bean)), bean]),
        ...hidden
            .filter((each) => each.nodes.includes(node))
            .flatMap(({ namespace, cause, keys: names }) =>
                Object.entries(names)
                    .filter(([key]) => keys[key]?.from === namespace)
                    .map(([key, name]) => [keyName(key), node, badge('warn', 'hides it'), `by ${hider(cause, name)}`]),
            ),
    ]);
    const incomplete = nodes.filter(
        ({ state, rejectedValues, rejectedValueCount = 0 }) =>
            state !== 'left' && (!rejectedValues || rejectedValues.length < rejectedValueCount),
    );
    const unknown = new Set([...incomplete.map(({ node }) => node), ...vanished]).size;
    return all(
        rows.length > 0
            ? some(rows, ROWS_MAX, 'row', (shown) => table(['Key', 'Node', 'State', 'Details'], shown))
            : note(unknown > 0 ? 'info' : 'good', 'No node reports that it rejects or hides one of these values, or waits for a restart.'),
        others > 0 && note('info', `Nodes report ${count(others, 'rejection')} of missing keys or other values. See Cluster.`),
        unknown > 0 && note('warn', `${count(unknown, 'node')} gave no answer, or only a part. See Cluster.`),
        row(muted('As of ', time(new Date().toISOString(), 'medium'))),
    );
}
