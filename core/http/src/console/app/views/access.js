// Grants, denials and quotas, as far as the user administers them.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { all, badge, loaded, note, table, time } from '../ui.js';

const MODES = {
    OFF: 'Grants are not enforced. To begin: confab access observe',
    OBSERVING: 'Grants are only observed. To deny what they do not allow: confab access enforce',
    ENFORCING: 'Grants are enforced.',
};

export function Access() {
    return all(
        h('h1', null, 'Access'),
        loaded(useApi('Access', 'access'), ({ mode, grants, exactReads = [] }) => [
            note(mode === 'ENFORCING' ? 'good' : 'warn', MODES[mode]),
            h('h2', null, 'Grants'),
            table(
                ['Namespace', 'Principal', 'Right'],
                [
                    ...grants.map((each) => [each.namespace, each.principal, each.right]),
                    ...exactReads.map((each) => [each.namespace, each.principal, 'READ, without those below']),
                ],
                'There is no grant that you may see. Give one with: confab access grant',
            ),
        ]),
        h('h2', null, 'Denials'),
        loaded(useApi('Denials', 'denials', { everyMillis: 10_000 }), ({ denials }) =>
            table(
                ['Principal', 'Lacked', 'How often', 'Last'],
                denials.map((each) => [
                    each.principal,
                    all(`${each.right} on ${each.namespace}`, each.now === 'GRANTED' && badge('good', 'granted since')),
                    `${each.count} ${each.enforced ? 'denied' : 'observed'}`,
                    time(each.last),
                ]),
                'Nothing was denied in namespaces that you administer.',
            ),
        ),
        h('h2', null, 'Quotas'),
        loaded(useApi('Quotas', 'quotas'), ({ quotas, warnings }) => [
            warnings.map((text) => note('warn', text)),
            table(
                ['Prefix', 'Use'],
                quotas.map((quota) => [quota.prefix, use(quota)]),
                'There is no quota on your namespaces. Set one with: confab quota set',
            ),
        ]),
    );
}

/** @param {Api['Quota']} quota */
function use({ max, used }) {
    return h(
        'ul',
        { class: 'tiles' },
        Object.entries(max).map(([name, limit]) =>
            h(
                'li',
                { class: used[name] >= 0.8 * limit ? 'warn' : '' },
                name,
                h('progress', { value: used[name], max: limit || 1, 'aria-label': name }),
                `${used[name].toLocaleString('en')} of ${limit.toLocaleString('en')}`,
            ),
        ),
    );
}
