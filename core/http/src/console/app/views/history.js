// The past of a namespace or key.
import { h } from '../preact.js';
import { send } from '../api.js';
import { Problem } from '../problem.js';
import { useApi } from '../reading.js';
import { Changes, isEmpty } from '../changes.js';
import { toMoment, toTyped } from '../moments.js';
import { hasMask } from '../draft.js';
import { isOfProposal, root } from '../proposals/names.js';
import { useDraftRights } from '../proposals/rights.js';
import { withoutMark } from '../save.js';
import { Form, NOT_BLANK, all, badge, field, go, link, loaded, muted, note, pages, row, some, submit, time } from '../ui.js';
import { keyName } from '../values.js';
import { rewordedReason } from '../words.js';
import { scheduleBadges, scheduleDetails, useWithSchedules } from './past-schedules.js';
import { pathTitle } from './tree.js';
import { IfKnown } from './unknown.js';

const DROPPED_KEYS_MAX = 10;

/** @typedef {Api['History']['commits'][number]} Commit */

/** @param {import('../ui.js').ViewProps} props */
export function History({ at }) {
    const { ns, key, upTo } = at;
    const page = useApi('History', 'history/-', { query: { namespaceName: ns, key, upTo, pageBytes: 200_000 } });
    const merged = useWithSchedules(page.data, at);
    const { missing } = useDraftRights([ns]);
    const shared = useApi('SharedCommits', page.data ? 'shared-commits/-' : '', {
        query: { namespaceName: ns, key, since: page.data?.next ?? 0 },
    });
    /** @param {Commit} commit */
    function actions({ revision, rolledBackBy, ...commit }) {
        const isReadable = !page.data?.holes?.some(({ from }) => from > revision);
        const mayWrite = isReadable && !missing && !commit.changes.some((change) => isOfProposal({ namespace: ns, key: change.key }));
        const isForeign = shared.data?.commits.some((each) => each.revision === revision && each.unreadable > 0);
        // Of several changes, a rollback may have undone only some.
        const isUndone = rolledBackBy && commit.changes.length <= 1;
        const hasUndo = mayWrite && !isUndone && !isEmpty({ ...commit, expiries: [] });
        return row(
            mayWrite && link('Roll back to before this', 'rollback', { ns, key, to: revision - 1 }),
            hasUndo && !isForeign && link('Undo this commit', 'undo', { ns, revision }),
            isReadable && link('Compare with now', 'difference', { ns, from: revision }),
            link('Who has it', 'arrival', { ns, revision }),
            hasUndo && isForeign && muted('It also changed namespaces that you may not read. An administrator can undo it whole.'),
        );
    }
    /** @param {(typeof merged.entries)[number]} entry */
    function card({ made, commit, schedules }) {
        const droppedKeys = commit?.droppedKeys ?? [];
        const isDrop = droppedKeys.length > 0;
        return h(
            'section',
            { class: 'card', key: made.revision },
            row(
                h('h2', null, `Revision ${made.revision}`),
                made.author,
                muted(time(made.time)),
                commit?.rollbackTo !== undefined && badge('info', `restores values of revision ${commit.rollbackTo}`),
                commit?.rolledBackBy && badge('info', `undone by ${commit.rolledBackBy}`),
                isDrop ? badge('bad', 'schedule dropped') : scheduleBadges(schedules),
            ),
            made.reason && h('p', null, rewordedReason(withoutMark(made.reason))),
            schedules.map((schedule) => row(h('div', null, scheduleDetails(schedule, merged.reveal)))),
            isDrop && schedules.length === 0 && dropped(droppedKeys),
            commit?.brokenRules?.map((rule) => h('p', null, 'It broke the rule ', keyName(rule), '.')),
            commit && !isDrop && [h(Changes, { difference: withoutEqualItems(commit), reveal: page.reveal }), actions(commit)],
        );
    }
    const nothing = merged.next
        ? h('p', { class: 'empty' }, 'These revisions did not change this. Older ones may have.')
        : h(IfKnown, { ns }, h('p', { class: 'empty' }, 'The history has no change of this.'));
    return all(
        pathTitle(ns, key ? `History of ${key} in ` : 'History of '),
        moments(at),
        !key && h(WithoutBelow, { ns }),
        loaded(page, (data) => [
            omissions(data),
            merged.failure,
            missing &&
                merged.entries.length > 0 &&
                h(
                    'p',
                    null,
                    muted(
                        root
                            ? `You cannot undo a change or roll back: ${missing}.`
                            : `To undo a change or roll back, you need WRITE on ${ns}.`,
                    ),
                ),
            merged.entries.length > 0 ? merged.entries.map(card) : loaded({ data: merged.isRead }, () => nothing),
            pages('history', at, 'upTo', merged.next),
        ]),
    );
}

/** A list is saved whole, so some of its items may have the value that they had. @param {Commit} commit */
function withoutEqualItems(commit) {
    const changes = commit.changes.filter(({ key, before, after }) => !key.includes('[') || before !== after || hasMask(after ?? ''));
    return { ...commit, changes };
}

/** @param {string[]} keys */
const dropped = (keys) =>
    all(
        h('p', null, 'A scheduled change was refused when it was due, so these keys were not changed:'),
        some(keys, DROPPED_KEYS_MAX, 'key', (shown) => shown.map((key) => h('div', null, keyName(key)))),
    );

/** For a view of one namespace, if the user may read others below it. @param {{ns: string}} props */
export function WithoutBelow({ ns }) {
    const { data } = useApi('Tree', 'tree', { query: { in: ns } });
    return data?.branches.length ? h('p', null, muted('The namespaces below are left out. Each has a history of its own.')) : null;
}

/** What a page of the history lacks. @param {Omit<Api['Audit'], 'commits'>} page */
export const omissions = ({ holes, newestDropped, begins }) =>
    all(
        holes?.map(({ from, to }) => note('warn', `The history of this node lacks revisions ${from} to ${to}.`)),
        newestDropped &&
            note('warn', `This node has dropped commits of busy namespaces, such as revision ${newestDropped}. A voter may have them.`),
        begins &&
            begins.revision > 1 &&
            note(
                'warn',
                `The complete history begins at revision ${begins.revision}`,
                begins.time && all(' (', time(begins.time), ')'),
                '. Older commits were dropped.',
            ),
    );

/** @param {import('../ui.js').ViewProps} props */
export function Difference({ at }) {
    const found = useApi('Difference', 'differences/-', { query: { namespaceName: at.ns, from: at.from, to: at.to } });
    const { missing } = useDraftRights([at.ns]);
    return all(
        pathTitle(at.ns, 'Two moments of '),
        moments(at),
        h(WithoutBelow, { ns: at.ns }),
        Problem.is(found.error, 'history-gone')
            ? h(TooEarly, { at })
            : loaded(found, (data) => {
                  const titles = [`At ${toTyped(at.from)}`, at.to ? `At ${toTyped(at.to)}` : 'Now'];
                  const changes = h(Changes, { difference: data, reveal: found.reveal, titles });
                  return isEmpty(data)
                      ? h(IfKnown, { ns: at.ns }, changes)
                      : [changes, !missing && row(link(`Roll back to ${toTyped(at.from)}`, 'rollback', { ns: at.ns, to: at.from }))];
              }),
    );
}

/** Only the last page of a history says where it begins. @param {import('../ui.js').ViewProps} props */
function TooEarly({ at: { ns, to } }) {
    return loaded(useApi('History', 'history/-', { query: { namespaceName: ns, upTo: 1 } }), ({ begins }) => {
        const from = Math.max(1, (begins?.revision ?? 1) - 1);
        const oldest = link(`Compare from revision ${from}`, 'difference', { ns, from, to });
        return note('warn', 'The history does not go back that far. ', oldest, ', the oldest that it has.');
    });
}

/** @param {Record<string, string>} at */
function moments({ ns, from, to }) {
    /** @param {Record<string, string>} given */
    async function onSubmit(given) {
        const labels = Object.keys((await send('Labels', 'labels/-', { query: { namespaceName: ns } })).labels);
        const end = given.to.trim();
        const isNow = end === '' || (end === 'now' && !labels.includes(end));
        go('difference', { ns, from: toMoment(given.from.trim(), labels), to: isNow ? null : toMoment(end, labels) });
    }
    return h(
        Form,
        { onSubmit },
        row(
            field('From', { name: 'from', defaultValue: toTyped(from), required: true, pattern: NOT_BLANK.pattern }),
            field('To', { name: 'to', defaultValue: toTyped(to), placeholder: 'now' }),
            submit('Show the difference'),
        ),
        muted('A revision, a label, or your local time, such as 2026-12-24 18:00. A date alone means the start of that day.'),
    );
}
