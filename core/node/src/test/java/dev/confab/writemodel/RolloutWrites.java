package dev.confab.writemodel;

import static dev.confab.rollout.RolloutPhase.ABORTED;
import static dev.confab.rollout.RolloutPhase.PAUSED;
import static dev.confab.rollout.RolloutPhase.PROMOTED;
import static dev.confab.rollout.RolloutPhase.RUNNING;
import static dev.confab.writemodel.Ending.COMMITTED;
import static dev.confab.writemodel.Ending.REFUSED;
import static dev.confab.writemodel.Ending.UNCHANGED;

import dev.confab.RolloutControl;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Starts and controls rollouts. They have one step and no node in their audience, so the leader does not move them. */
final class RolloutWrites {

    private RolloutWrites() {}

    static Write start(Draw draw) {
        String key = draw.key();
        String text = draw.text();
        return new Write(
                by -> by.rollout()
                        .put(draw.namespace, key, text)
                        .to(Audience.nodes().label("role", "nobody"))
                        .steps(Step.nodes(1))
                        .paused()
                        .start(),
                context -> {
                    Content now = context.now();
                    if (now.openRollout().isPresent() || now.temporary.containsKey(key)) {
                        return REFUSED;
                    }
                    now.rollouts.put(now.revision, new Content.Candidate(key, text, PAUSED, true));
                    return COMMITTED.and(now.check(key, text));
                });
    }

    static Write pause(Draw draw) {
        return control(draw, RolloutControl::pause, null, open -> open.in(PAUSED));
    }

    static Write resume(Draw draw) {
        return control(
                draw, RolloutControl::resume, null, open -> open.in(RUNNING).requested());
    }

    static Write advance(Draw draw) {
        return control(
                draw, RolloutControl::advance, null, open -> open.isRequested() ? open.in(PROMOTED) : open.requested());
    }

    static Write promote(Draw draw) {
        return control(draw, RolloutControl::promote, PROMOTED, open -> open.in(PROMOTED));
    }

    static Write abort(Draw draw) {
        return control(draw, RolloutControl::abort, ABORTED, open -> open.in(ABORTED));
    }

    /**
     * Controls the last rollout from before the burst. If that has ended, it mostly starts one instead.
     *
     * @param end the phase of an ended rollout that does not refuse the call; null if there is none
     */
    private static Write control(
            Draw draw,
            Function<RolloutControl, CompletableFuture<?>> call,
            RolloutPhase end,
            UnaryOperator<Content.Candidate> change) {
        Content before = draw.before();
        if (before.rollouts.isEmpty()
                || (before.openRollout().isEmpty()
                        && draw.oneOf("start", "start", "ended").equals("start"))) {
            return start(draw);
        }
        long started = before.rollouts.lastKey();
        String id = draw.rolloutId(started);
        return new Write(by -> call.apply(by.rollout(id)), context -> {
            Content.Candidate rollout = context.now().rollouts.get(started);
            if (!rollout.phase().isOpen()) {
                return rollout.phase() == end ? UNCHANGED : REFUSED;
            }
            Content.Candidate next = change.apply(rollout);
            context.now().rollouts.put(started, next);
            return next.phase() == PROMOTED
                    ? context.now().put(next.key(), next.text())
                    : Ending.committedIf(!next.equals(rollout));
        });
    }
}
