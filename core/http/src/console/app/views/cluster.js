// The problems of the cluster, and its nodes by region and zone.
import { h } from '../preact.js';
import { useApi } from '../api.js';
import { all, badge, count, loaded, muted, note, some } from '../ui.js';

/** @typedef {Api['Status']['nodes'][number]} Member */

const DEPARTED_SHOWN = 6;

export function Cluster() {
    return all(h('h1', null, 'Cluster'), loaded(useApi('Status', 'status', { everyMillis: 10_000 }), overview));
}

/** @param {Api['Status']} status */
function overview(status) {
    const nodes = status.nodes.filter((node) => !hasDeparted(node, status));
    const departed = status.nodes.filter((node) => hasDeparted(node, status)).sort((a, b) => silence(a) - silence(b));
    return [
        status.problems.length === 0 ? note('good', 'No node reports a problem.') : status.problems.map((text) => note('bad', text)),
        status.notes.map((text) => note('info', text)),
        h(
            'p',
            null,
            `Revision ${status.revision}, led by ${status.leader ?? 'nobody'}. ${count(nodes.length, 'node')}, ${count(status.voters.length, 'voter')}.`,
        ),
        muted(status.placement),
        h(
            'div',
            { class: 'places' },
            [...new Set(nodes.map(place))]
                .sort()
                .map((name) => h('section', null, h('h2', null, name), tiles(nodes.filter((node) => place(node) === name)))),
        ),
        departed.length > 0 && h('section', null, h('h2', null, 'Departed'), some(departed, DEPARTED_SHOWN, 'departed node', tiles)),
    ];
}

/** A voter, or a node that vanished lately, may need action, so it stays in its place. @param {Member} member @param {Api['Status']} status */
const hasDeparted = ({ node, role, state }, { vanished }) =>
    role === 'follower' && (state === 'left' || (state === 'dead' && !vanished?.includes(node)));

/** @param {Member} node */
const silence = (node) => node.heardMillisAgo ?? Number.MAX_SAFE_INTEGER;

/** @param {Member[]} nodes */
const tiles = (nodes) => h('ul', { class: 'tiles' }, nodes.map(tile));

/** @param {Member} node */
const place = ({ labels }) => [labels.region, labels.zone].filter(Boolean).join(' / ') || 'Without a region or zone';

/** @param {Member} member */
function tile({ node, role, state, behind, labels, problem, rejectedValueCount, address: where }) {
    const tone = state === 'left' ? '' : state !== 'alive' ? 'bad' : problem || rejectedValueCount ? 'warn' : 'good';
    return h(
        'li',
        { class: tone },
        h('strong', null, node),
        role !== 'follower' && badge('info', role),
        h('div', null, [state, behind && `${count(behind, 'revision')} behind`, labels.application].filter(Boolean).join(' · ')),
        h('div', null, where),
    );
}
