// The lists of open and of closed proposals. A malformed one cannot break them.
import { h } from '../preact.js';
import { send } from '../api.js';
import { useApi, useReading } from '../reading.js';
import { titleIn, titleOf, unappliedSchedules } from '../proposals/approvals.js';
import { readChanges } from '../proposals/marks.js';
import { covers, homeOf, keyOf, nameAt, root } from '../proposals/names.js';
import { isExpiry, whyStale } from '../proposals/state.js';
import { withoutMark } from '../save.js';
import { all, authorship, badge, link, loaded, muted, note, row, some, table, time } from '../ui.js';

/** Each costs a request. */
const SHOWN_MAX = 10;

const HISTORY_PAGE = { last: 60, pageBytes: 1_000_000 };

export const turnedOff = () => note('info', 'Proposals are turned off on this node. Its administrator can set confab.http-api.proposals.');

export function EnforcementNotice() {
    const mode = useApi('Access', 'access').data?.mode;
    return mode && mode !== 'ENFORCING'
        ? note('warn', 'Nothing is enforced: until confab access enforce, any member of the cluster can write, under any name.')
        : null;
}

export function OpenProposals() {
    return loaded(useApi('PendingList', 'pending'), ({ pending }) => {
        const open = pending.flatMap((each) => {
            const name = 'key' in each && nameAt(each);
            return name ? [{ ...each, name }] : [];
        });
        /** @param {(typeof open)[number]} proposal */
        const cells = ({ name, author, due, revision }) => [
            link(name.prefix, 'proposal', name),
            all(h(Reason, { name, revision }), h(StaleMark, { name, revision })),
            author,
            time(due),
        ];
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

/** The list of temporary values hides the reason of a secret. @param {{name: import('../proposals/names.js').Name, revision: number}} props */
function Reason({ name, revision }) {
    const query = { namespaceName: homeOf(name.prefix), key: keyOf(name), last: 1 };
    return all(withoutMark(useApi('History', 'history/-', { query, dependsOn: revision }).data?.commits[0]?.reason ?? ''));
}

/** @param {{name: import('../proposals/names.js').Name, revision: number}} props */
function StaleMark({ name, revision }) {
    const id = `${name.id} ${revision}`;
    const list = useReading(id, () => readChanges(name), { dependsOn: revision }).data?.list;
    const why = useReading(id, list && (() => whyStale({ list, revision })), { variant: list }).data;
    return why ? muted(badge('warn', 'stale'), ' ', why) : null;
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
    return loaded(
        useReading(namespace, () => readClosed(namespace)),
        ({ commits, unapplied, rollouts }) => {
            /** What came after an approval. @param {import('../proposals/names.js').Name} name @param {number} revision @param {number} removed */
            function sequel({ prefix, id }, revision, removed) {
                /** @param {string | undefined} title @param {string[]} namespaces */
                const isOwn = (title, namespaces) => title === titleOf({ id, revision }) && namespaces.some((each) => covers(prefix, each));
                // One that was cancelled while the proposal was still listed has reopened it.
                const schedule = unapplied.find(
                    ({ title, namespaces, event, commit }) =>
                        isOwn(title, namespaces) && (event === 'dropped' || commit.revision > removed),
                );
                const rollout = rollouts.find(({ reason, namespaces }) => isOwn(titleIn(reason), namespaces));
                return schedule ? `its schedule was ${schedule.event}` : rollout?.phase === 'aborted' && 'its rollout was aborted';
            }
            const rows = commits.flatMap((commit, i) =>
                commit.changes.flatMap(({ key, after }) => {
                    const name = after === undefined && nameAt({ namespace, key });
                    if (!name) {
                        return [];
                    }
                    const made = commits.slice(i + 1).find(({ changes }) => changes.some((change) => change.key === key));
                    const later = made && sequel(name, made.revision, commit.revision);
                    return [
                        [
                            link(withoutMark(made?.reason ?? '') || name.id, 'proposal', name),
                            made && authorship(made),
                            isExpiry(commit) ? all('nobody', muted(time(commit.time))) : authorship(commit),
                            isExpiry(commit) ? badge('warn', 'expired') : all(commit.reason, later && [', but ', badge('warn', later)]),
                        ],
                    ];
                }),
            );
            return [
                h('h2', null, namespace.slice(homeOf('').length)),
                table(['Proposal', 'By', 'Closed by', 'Their reason'], rows, 'None was closed lately.'),
            ];
        },
    );
}

/** @param {string} namespaceName where the proposals are stored */
async function readClosed(namespaceName) {
    const { commits } = await send('History', 'history/-', { query: { ...HISTORY_PAGE, namespaceName } });
    const oldest = commits.at(-1);
    const [unapplied, { rollouts }] = await Promise.all([oldest ? unappliedSchedules(oldest.revision) : [], send('Rollouts', 'rollouts')]);
    return { commits, unapplied, rollouts };
}
