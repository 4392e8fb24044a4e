// The problems of the cluster, and its nodes by region and zone.
import { h } from '../preact.js';
import { useApi } from '../api.js';
import { all, badge, count, loaded, muted, note } from '../ui.js';

/** @typedef {Api['Status']['nodes'][number]} Member */

export function Cluster() {
    return all(
        h('h1', null, 'Cluster'),
        loaded(useApi('Status', 'status', { everyMillis: 10_000 }), (status) => [
            status.problems.length === 0 ? note('good', 'No node reports a problem.') : status.problems.map((text) => note('bad', text)),
            status.notes.map((text) => note('info', text)),
            h(
                'p',
                null,
                `Revision ${status.revision}, led by ${status.leader ?? 'nobody'}. ${count(status.nodes.length, 'node')}, ${count(status.voters.length, 'voter')}.`,
            ),
            muted(status.placement),
            h(
                'div',
                { class: 'places' },
                [...new Set(status.nodes.map(place))]
                    .sort()
                    .map((name) =>
                        h(
                            'section',
                            null,
                            h('h2', null, name),
                            h('ul', { class: 'tiles' }, status.nodes.filter((node) => place(node) === name).map(tile)),
                        ),
                    ),
            ),
        ]),
    );
}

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
