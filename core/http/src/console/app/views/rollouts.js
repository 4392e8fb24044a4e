// The list of rollouts.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { withoutMark } from '../save.js';
import { all, badge, link, loaded, muted, table, time } from '../ui.js';
import { TONES } from './rollout.js';

export function Rollouts() {
    return all(
        h('h1', null, 'Rollouts'),
        loaded(useApi('Rollouts', 'rollouts'), ({ rollouts }) =>
            table(
                ['Rollout', 'Progress', 'Namespaces', 'Started', 'Reason'],
                rollouts.map((each) => [
                    link(each.id, 'rollout', { id: each.id }),
                    badge(TONES[each.phase], each.progress),
                    each.namespaces.join(', '),
                    all(each.author, muted(time(each.started))),
                    withoutMark(each.reason),
                ]),
                'There is no rollout. Start one when you save a draft.',
            ),
        ),
    );
}
