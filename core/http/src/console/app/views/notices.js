// The notices above every page: that it is out of date, and what became of the user's last save.
import { h, useEffect } from '../preact.js';
import { warnings } from '../api.js';
import { attempt, describe, isAttended, lookLater, nounOf } from '../attempt.js';
import { connection, currentAt, missed } from '../contact.js';
import { IF_IT_LASTS } from '../problem.js';
import { button, link, note, time } from '../ui.js';
import { forConsole } from '../words.js';

/** Returns why the page may be out of date, and when it last was not; nothing if it is up to date. */
export function useOutdated() {
    const state = connection.use();
    const [since] = missed.use().flatMap(({ answeredAt }) => answeredAt ?? []);
    if (state === 'ready') {
        return since ? { why: 'The node cannot renew a part of this page.', since } : undefined;
    }
    const why =
        {
            lost: 'This node does not answer.',
            refusing: 'This page does not follow changes at the moment.',
        }[state] ?? 'This node is out of touch with the cluster, as when most voters are down, so saving may fail.';
    return { why, since: currentAt };
}

export function ContactNotice() {
    const outdated = useOutdated();
    const age = outdated?.since ? ['What you see is as of ', time(outdated.since, 'medium'), '.'] : 'What you see may be old.';
    const tone = connection.value === 'lost' ? 'bad' : 'warn';
    return h('div', { class: 'contact' }, outdated && note(tone, outdated.why, ' ', age, ` ${IF_IT_LASTS}`));
}

export function WriteWarnings() {
    const texts = warnings.use();
    const dismiss = button('Dismiss', () => warnings.set([]), { class: 'small' });
    return texts.length > 0 && note('warn', `About your last change: ${texts.map((text) => forConsole(text)).join('; ')} `, dismiss);
}

/** While it is shown, a save of unknown outcome is looked for. */
export function SaveNotice() {
    const made = attempt.use();
    const isToldInPlace = isAttended.use();
    useEffect(() => lookLater(made), [made]);
    if (!made || (isToldInPlace && !made.saved)) {
        return null;
    }
    const { state, saved, namespace, proposal } = made;
    const subject = `Your ${nounOf(made)} ${proposal ? `for ${proposal.prefix}` : `in ${namespace}`}`;
    const dismiss = button(state === 'unknown' ? 'Stop looking' : 'Dismiss', () => attempt.set(null), { class: 'small' });
    return saved
        ? note('info', describe(made), ' ', linkTo(saved, made), ' ', dismiss)
        : note(state === 'failed' ? 'bad' : 'warn', `${subject}: ${describe(made)} `, state !== 'sending' && dismiss);
}

/** @param {import('../attempt.js').Saved} saved @param {import('../attempt.js').Attempt} made */
function linkTo({ revision, rollout, isPending }, { namespace: ns, proposal }) {
    if (proposal) {
        return link('See the proposal', 'proposal', proposal);
    } else if (rollout) {
        return link('See the rollout', 'rollout', { id: rollout });
    }
    return isPending ? link('See what is pending', 'pending') : link('See who has it', 'arrival', { ns, revision });
}
