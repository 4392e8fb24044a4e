package dev.confab.cli.notify;

import dev.confab.cli.ConfabCommand;
import dev.confab.cli.Failure;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.notify.HistoryWindows.Found;
import dev.confab.cli.notify.HistoryWindows.Window;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.api.message.HistoryMessages.Hole;
import dev.confab.internal.api.message.NodeMessages.HeadView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.text.Escapes;
import dev.confab.model.Token;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Follows the history, and delivers its events in order. It saves the position only after the events up to there are delivered, so each
 * arrives at least once. Confined to one thread.
 */
final class Notifier {

    /** How far the clock of a restored cluster may be behind that of the old one. */
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

    /** Between two reads of the history, however busy the cluster is. */
    private static final Duration ROUND_PAUSE = Duration.ofMillis(500);

    private final HistoryClient history;
    private final HistoryWindows windows;
    private final ConfabCommand program;
    private final Scope scope;
    private final PositionFile file;
    private final Delivery delivery;
    private Position position;
    private boolean readsProposals = true;
    private int failures;
    private Duration refusedFor = Duration.ZERO;

    /** The events of one commit, and the position after them. */
    private record Step(List<Event> events, Position end) {}

    Notifier(ClusterClient cluster, Scope scope, PositionFile file, Delivery delivery) {
        this.history = new HistoryClient(cluster);
        this.windows = new HistoryWindows(history::page);
        this.program = cluster.program();
        this.scope = scope;
        this.file = file;
        this.delivery = delivery;
        this.position = Position.of("", scope.prefix(), Token.NOWHERE);
    }

    /** Runs until it is interrupted, or fails for good. */
    void run() throws InterruptedException {
        start();
        while (!Thread.interrupted()) {
            try {
                catchUp();
                awaitCommit();
                Sleeper.REAL.sleep(ROUND_PAUSE);
            } catch (FatalException e) {
                throw e;
            } catch (RuntimeException e) {
                backOff(e);
            }
        }
    }

    private void start() {
        Optional<Position> saved = file.load();
        HeadView head = history.head();
        requireRights();
        position = saved.orElseGet(() -> newestPosition(head));
        requireOwnPosition(head);
        file.save(position); // fails now rather than after the first event
        program.complain(
                saved.isPresent()
                        ? "posting the events of " + scope.prefix() + " after revision " + position.revision()
                        : "there is no position in " + file + " yet; posting the events of " + scope.prefix()
                                + " after the newest revision, " + position.revision());
    }

    private Position newestPosition(HeadView head) {
        Position newest = positionOf(head);
        return windows.newest(head.revision(), commit -> true)
                .commit()
                .map(newest::withLastSeen)
                .orElse(newest);
    }

    private Position positionOf(HeadView head) {
        return Position.of(head.cluster(), scope.prefix(), Token.parse(head.position()));
    }

    private void requireOwnPosition(HeadView head) {
        if (!position.cluster().equals(head.cluster()) || !position.prefix().equals(scope.prefix())) {
            throw new FatalException(Escapes.line("expected a position of " + scope.prefix() + " in the cluster "
                    + head.cluster() + ", but " + file + " has one of " + position.prefix() + " in "
                    + position.cluster() + "; check --url, or give another --position-file"));
        }
    }

    /** The history silently leaves out what the token may not read, so this goes with each read that moves the position. */
    private void requireRights() {
        if (!history.mayRead(scope.prefix())) {
            throw new Problem(Problem.Type.DENIED, lacksRead(scope.prefix()));
        }
        boolean mayReadProposals = history.mayRead(scope.proposals());
        if (!mayReadProposals && scope.needsProposals()) {
            throw new Problem(Problem.Type.DENIED, lacksRead(scope.proposals()));
        } else if (!mayReadProposals && readsProposals) {
            program.warn("proposals are not posted; if you use them, " + lacksRead(scope.proposals()));
        }
        readsProposals = mayReadProposals;
    }

    private static String lacksRead(String prefix) {
        return "the token needs READ on " + prefix + " and all below it; confab access whoami shows its rights";
    }

    private void catchUp() throws InterruptedException {
        HeadView head = history.head();
        requireOwnPosition(head);
        requireRights();
        if (!position.isInHistoryOf(Token.parse(head.position()))) {
            Position start = startOfNewHistory(head);
            announce(Event.restored(start));
            moveTo(start);
        }
        while (position.revision() < head.revision()) {
            deliver(nextWindow(head.revision()));
        }
        if (failures > 0) {
            program.complain("the cluster answers again");
        }
        failures = 0;
        refusedFor = Duration.ZERO;
    }

    /** After the newest commit that both histories have. The node does not say where they part, so this errs towards repeating events. */
    private Position startOfNewHistory(HeadView head) {
        history.awaitHistory();
        Position newest = positionOf(head);
        boolean isSameCluster = newest.token().cluster() == position.token().cluster();
        Found found = windows.newest(head.revision(), commit -> isInBothHistories(commit, isSameCluster));
        Position start = newest.at(
                found.commit().isPresent() ? found.revision() : Math.min(found.revision(), position.revision()));
        return found.commit().map(start::withLastSeen).orElse(start);
    }

    /** A cluster with another id may be unrelated, and then its revisions mean nothing. */
    private boolean isInBothHistories(AuditedCommit commit, boolean isSameCluster) {
        Instant seen = position.seenTime();
        boolean isLastSeen =
                commit.revision() == position.seenRevision() && commit.time().equals(seen);
        return isLastSeen
                || (commit.time().isBefore(seen.minus(CLOCK_SKEW_MAX))
                        && (!isSameCluster || commit.revision() < position.seenRevision()));
    }

    private Window<Step> nextWindow(long head) {
        Window<Step> window = windows.afterWaiting(position.revision(), head, this::step, history::awaitHistory);
        requireRights();
        return window;
    }

    private Step step(AuditedCommit commit) {
        Position end = position.at(commit.revision()).withLastSeen(commit);
        return new Step(CommitEvents.of(commit, history::candidates, scope, end), end);
    }

    private void deliver(Window<Step> window) throws InterruptedException {
        if (window.gap().isPresent()) {
            Hole gap = window.gap().orElseThrow();
            announce(Event.gap(position, gap.from(), gap.to()));
        }
        Position end = position;
        for (Step step : window.entries()) {
            for (Event event : step.events()) {
                delivery.deliver(event);
            }
            end = step.end();
            if (!step.events().isEmpty()) {
                moveTo(end);
            }
        }
        moveTo(end.at(window.upTo()));
    }

    private void announce(Event event) throws InterruptedException {
        program.warn(event.summary());
        delivery.deliver(event);
    }

    /** Meanwhile the position passes the commits of other tenants, which may leave the history before this one's next. */
    private void awaitCommit() {
        while (true) {
            requireRights(); // on both sides, since the token's file may change at any time
            Optional<Long> silentUpTo = history.awaitActivity(position.token());
            if (silentUpTo.isEmpty()) {
                return;
            }
            requireRights();
            moveTo(position.at(Math.max(position.revision(), silentUpTo.orElseThrow())));
        }
    }

    private void moveTo(Position next) {
        if (!next.equals(position)) {
            file.save(next);
            position = next;
        }
    }

    /** Outlasts any outage. A refused token gets the command's timeout, in case it is being renewed. */
    private void backOff(RuntimeException failure) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Duration pause = Sleeper.backOff(++failures);
        Problem.Type type = Problem.of(failure).type();
        if (type == Problem.Type.INVALID_TOKEN || type == Problem.Type.DENIED) {
            if (refusedFor.compareTo(program.timeout()) >= 0) {
                throw failure;
            }
            refusedFor = refusedFor.plus(pause);
        }
        program.warn("cannot read the history: " + Failure.masked(Failure.message(failure)) + "; retrying in "
                + pause.toSeconds() + " s");
        Sleeper.REAL.sleep(pause);
        history.findLiveNode();
    }
}
