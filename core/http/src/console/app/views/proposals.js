// The lists of open and of closed proposals. A malformed one cannot break them.
import { h } from '../preact.js';
import { useApi, useReading } from '../reading.js';
import { homeOf, nameAt, root } from '../proposals/names.js';
import { readProposal } from '../proposals/state.js';
import { all, authorship, badge, link, loaded, muted, note, row, some, table, time } from '../ui.js';
import { rollbackSubject } from './proposal-end.js';

/** Each costs a request. */
const SHOWN_MAX = 10;

/** All other states get no mark in the list of open ones. */
const MARKED = ['overdue', 'stale', 'invalid', 'approved'];

const HISTORY_PAGE = { last: 60, pageBytes: 1_000_000 };

export const turnedOff = () => note('info', 'Proposals are turned off on this node. Its administrator can set confab.http-api.proposals.');

export function EnforcementNotice() {
    const mode = useApi('Access', 'access').data?.mode;
    return mode && mode !== 'ENFORCING'
        ? note(
              'warn',
              'Nothing is enforced yet, so any member of the cluster can write, under any name. Ask an administrator to enforce grants.',
          )
        : null;
}

export function OpenProposals() {
    return loaded(useApi('PendingList', 'pending'), ({ pending }) => {
        const open = pending.flatMap((each) => {
            const name = 'key' in each && nameAt(each);
            return name ? [{ ...each, name }] : [];
        });
        /** @param {(typeof open)[number]} proposal */
        const cells = ({ name, author, due }) => [link(name.prefix, 'proposal', name), h(Summary, { name }), author, time(due)];
        return h(
            'section',
            { class: 'proposals' },
            row(h('h1', null, 'Open proposals'), link('Closed proposals', 'proposals')),
            open.length === 0
                ? muted('None waits for a review.')
                : some(open.reverse(), SHOWN_MAX, 'proposal', (shown) =>
                      table(['Proposal for', 'Reason', 'By', 'Expires'], shown.map(cells)),
                  ),
        );
    });
}

/** Its reason, and a mark if it cannot be approved. @param {{name: import('../proposals/names.js').Name}} props */
function Summary({ name }) {
    const { data } = useReading(`${name.prefix} ${name.id}`, () => readProposal(name));
    const mark = data && MARKED.includes(data.state) && muted(badge('warn', data.state), ' ', data.obstacle);
    return data ? all(data.reason, rollbackSubject(data), mark) : null;
}

export function ClosedProposals() {
    const homes = useApi('Namespaces', root ? 'namespaces' : '', { query: { in: root } });
    /** @param {{namespace: string}[]} shown */
    const sections = (shown) => shown.map(({ namespace }) => h(ClosedIn, { key: namespace, namespace }));
    return all(
        h('h1', null, 'Closed proposals'),
        root
            ? loaded(homes, ({ namespaces }) =>
                  namespaces.length > 0
                      ? some(namespaces, SHOWN_MAX, 'namespace', sections)
                      : h('p', { class: 'empty' }, 'Nothing was proposed so far.'),
              )
            : turnedOff(),
    );
}

/** @param {{namespace: string}} props */
function ClosedIn({ namespace }) {
    const history = useApi('History', 'history/-', { query: { ...HISTORY_PAGE, namespaceName: namespace } });
    const names = history.data?.commits.flatMap(({ changes }) =>
        changes.flatMap(({ key, after }) => (after === undefined && nameAt({ namespace, key })) || []),
    );
    const id = JSON.stringify(names ?? null);
    const closed = useReading(id, names && (() => Promise.allSettled(names.map((name) => readProposal(name)))), { dependsOn: id });
    return loaded(history, () =>
        loaded(closed, (answers) => [
            h('h2', null, namespace.slice(homeOf('').length)),
            table(
                ['Proposal', 'By', 'Closed by', 'Outcome'],
                (names ?? []).map((name, i) => {
                    const answer = answers[i];
                    return answer.status === 'fulfilled'
                        ? closedCells(answer.value)
                        : [link(name.id, 'proposal', name), muted(answer.reason.message)];
                }),
                'None was closed lately.',
            ),
        ]),
    );
}

/** @param {Api['Proposal']} proposal */
function closedCells(proposal) {
    const { prefix, id, reason, state, removal } = proposal;
    return [
        all(link(reason || id, 'proposal', { prefix, id }), rollbackSubject(proposal)),
        authorship(proposal),
        removal && (state === 'expired' ? all('nobody', muted(time(removal.time))) : authorship(removal)),
        outcome(proposal),
    ];
}

/** Approved, rejected and withdrawn are shown as text; other outcomes get a badge. @param {Api['Proposal']} proposal */
function outcome({ state, approval, scheduleEnd, removal }) {
    if (approval) {
        const later = scheduleEnd ? `its schedule was ${state}` : approval.phase === 'aborted' && 'its rollout was aborted';
        return all('Approved', later && [', but ', badge('warn', later)]);
    }
    return state === 'rejected' || state === 'withdrawn'
        ? removal?.reason
        : all(badge('warn', state), state === 'closed' && muted(removal?.reason));
}
