// The result of a flag's switch: whether the running applications have it off or on.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { all, link, loaded, muted, note, row } from '../ui.js';
import { forConsole } from '../words.js';
import { verdicts } from './uptake.js';

/** @param {import('../ui.js').ViewProps} props */
export function FlagSwitched({ at: { ns, name, to, revision, layers, first } }) {
    const query = { namespaceName: ns, layer: layers?.split(','), name };
    const page = useApi('Flags', 'flags/-', { query });
    const plan = useApi('FlagSwitch', 'flag-switches/-', { query: { ...query, to: 'off' } });
    const arrival = useApi('Uptake', 'arrival', { query: { revision, namespace: [ns] }, everyMillis: 5000 });
    const adoption = useApi('Adoption', 'adoption', { query: { revision }, dependsOn: JSON.stringify(arrival.data) });
    /** @param {Api['Uptake']['rows']} rows */
    const unexplained = (rows) => rows.filter((row) => !isHiddenOnlyBelow(ns, row, adoption.data?.hiddenKeys ?? []));
    return all(
        h('h1', null, `Flag ${name} in ${ns}`),
        muted(`Saved as revision ${revision}`),
        loaded(page, ({ flags: [flag] }) =>
            // The node cannot read sealed rules, so there the revision decides.
            (flag?.switched ? flag.switched.toLowerCase() === to : flag?.changed?.revision === Number(revision))
                ? loaded(plan, (plan) =>
                      loaded(arrival, ({ rows }) =>
                          to === 'off'
                              ? loaded(adoption, ({ vanished }) => outcome(name, to, plan, unexplained(rows), vanished))
                              : outcome(name, to === 'on' && !first ? 'on again' : to, plan, rows),
                      ),
                  )
                : note('warn', `${name} is not ${to}. See its rules under Flags.`),
        ),
        loaded(arrival, verdicts),
        row(link(`Flags of ${ns}`, 'flags', { ns, layers }), link(`Back to ${ns}`, 'browse', { ns, layers })),
    );
}

/**
 * Whether only layers that inherit from the namespace hide the flag from that application. The plan has an obstacle for each that is not off.
 * @param {string} ns @param {Api['Uptake']['rows'][number]} row @param {NonNullable<Api['Adoption']['hiddenKeys']>} hidden
 */
function isHiddenOnlyBelow(ns, { application, key, tone }, hidden) {
    const own = hidden.filter(({ nodes }) => nodes.includes(application));
    /** @param {string} layer */
    const inherits = (layer) => (ns === 'global' && layer !== '') || layer.startsWith(`${ns}/`);
    return (
        key === '' &&
        tone === 'warn' &&
        own.length > 0 &&
        own.every(({ cause, keys }) => cause === 'layer' && Object.values(keys).every(inherits))
    );
}

/** @param {string} name @param {string} to @param {Api['FlagSwitch']} plan @param {Api['Uptake']['rows']} rows @param {string[]} vanished */
function outcome(name, to, { write, obstacles, warnings }, rows, vanished = []) {
    const isTaken = vanished.length === 0 && rows.every(({ key, tone }) => tone === 'good' || (key !== '' && key !== write.key));
    if (to !== 'off') {
        return isTaken ? note('good', `${name} is ${to}.`) : note('warn', `${name} is ${to}, but not in all applications below.`);
    }
    return [
        obstacles.map((why) => note('bad', `${name} may still be on: ${forConsole(why)}`)),
        !isTaken && note('bad', `${name} may still be on: not all applications are known to have taken the change.`),
        isTaken && obstacles.length === 0 && note('good', `${name} is off.`),
        warnings.map((text) => note('warn', `Warning: ${forConsole(text)}`)),
    ];
}
