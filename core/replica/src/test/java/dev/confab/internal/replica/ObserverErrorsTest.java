package dev.confab.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.supervision.Supervisor;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.testing.CommitHistory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each level of the read path goes on after an {@code Error}, and is caught up without another commit. */
final class ObserverErrorsTest {

    private static final String SHOP = CommitHistory.SHOP;

    private final SteppedOpening node = new SteppedOpening(ReplicaLimits.DEFAULT);
    private long nanos;
    private final Supervisor supervisor = new Supervisor("node", () -> nanos);

    ObserverErrorsTest() {
        node.replica.superviseBy(supervisor);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void shouldCatchUpOnlyTheObserverThatFailedAndThenTheWriter(int level) {
        BundleThenReplica bundle = BundleThenReplica.over(node.opened, State.EMPTY);
        bundle.lift();
        CandidateOverlay overlay = CandidateOverlay.over(node.replica.node(), bundle);
        ReadableState source =
                List.of(node.replica, node.opened, bundle, overlay).get(level);
        Recorder failing = new Recorder(2);
        Recorder healthy = new Recorder(0);
        source.observe(failing);
        source.observe(healthy);

        node.write(SHOP, "key", "one");
        CompletableFuture<State> write = node.replica.reached(2);
        assertThat(healthy.calls).containsExactly("commit 2");
        assertThat(write).isNotDone();
        assertThat(supervisor.isWell()).isFalse();
        heal();
        assertThat(write).isCompleted();
        node.write(SHOP, "key", "two");

        assertThat(failing.calls).containsExactly("jump 1-2", "commit 3");
        assertThat(healthy.calls).containsExactly("commit 2", "commit 3");
    }

    @Test
    void shouldCatchUpEachObserverOfLayersFromItsOwnValues() {
        LayeredViews views = new LayeredViews(node.replica::state, Keyring.EMPTY);
        node.replica.observe(views);
        LayeredView view = views.of(new Layers(List.of(), List.of(SHOP)));
        Recorder failing = new Recorder(2);
        Recorder healthy = new Recorder(0);
        views.observe(failing);
        views.observe(healthy);

        node.write(SHOP, "key", "one");
        node.write(SHOP, "key", "two");
        assertThat(healthy.calls).containsExactly("commit 2", "jump 2-3");
        heal();

        assertThat(failing.calls).containsExactly("jump 1-3");
        assertThat(view.present().value("key")).isEqualTo("two");
    }

    @Test
    void shouldUndoCandidatesThatAnObserverGotOnlyInPart() {
        Client client = Client.foundedWithRules(Rules.NEWEST.version());
        RolloutPlan plan = new RolloutPlan(Audience.nodes(), List.of(Step.percent(100)), Duration.ofMinutes(1));
        client.send(new Command.StartRollout(plan, List.of(new Operation.Put(SHOP, "key", "new")), false));
        long revision = client.machine.state().revision();
        Replica replica = new Replica(PeerId.of("node"), client.machine.state(), ReplicaLimits.DEFAULT);
        CandidateOverlay overlay = CandidateOverlay.over(replica.node(), replica);
        Recorder failing = new Recorder(1);
        overlay.observe(failing);

        assertThatThrownBy(() -> overlay.take("r" + revision)).isInstanceOf(OutOfMemoryError.class);
        overlay.take("r" + revision);
        assertThat(overlay.state().candidates()).hasSize(1);
        overlay.giveUp("r" + revision);

        assertThat(failing.calls).containsExactly("jump " + revision + "-" + revision);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldUnsealAfterATaskWasLost(boolean isLostOnTheWayBack) {
        node.sealTo(SteppedOpening.KEY);
        node.settle();
        node.write(SHOP, "key", SteppedOpening.sealed("key", "secret"));
        CompletableFuture<Void> shown = node.opened.whenShown();
        Runnable decryption = node.worker.remove();
        if (isLostOnTheWayBack) {
            decryption.run();
            node.loop.remove();
        }

        supervisor.watch("a thread").failed(new OutOfMemoryError());
        heal();

        assertThat(node.shown("key")).isEqualTo("secret");
        assertThat(shown).isCompleted();
        node.write("plain", "key", "value");
        assertThat(node.worker).as("no backlog is left").isEmpty();
    }

    @Test
    void shouldWriteTheCopyAfterItsTaskWasCutShort(@TempDir Path directory) {
        Deque<Runnable> tasks = new ArrayDeque<>();
        DelayedExecutor disk = (task, delay) -> tasks.add(task);
        AtomicBoolean isShort = new AtomicBoolean();
        DiskCopy copy = DiskCopy.in(node.replica.node(), directory, disk.retrying(supervisor), Duration.ZERO, () -> {
            if (isShort.getAndSet(false)) {
                throw new OutOfMemoryError();
            }
            return 0;
        });
        node.replica.observe(copy);
        node.write(SHOP, "key", "one");
        isShort.set(true);
        tasks.remove().run();
        assertThat(supervisor.isWell()).isFalse();

        heal();
        tasks.remove().run();

        assertThat(copy.load(state -> false).head()).isEqualTo(node.agreed.head());
    }

    @Test
    void shouldRunDiskTasksThatCouldNotBeQueuedButNotRepeatABug() {
        Deque<Runnable> tasks = new ArrayDeque<>();
        AtomicBoolean isShort = new AtomicBoolean(true);
        DelayedExecutor disk = (task, delay) -> {
            if (isShort.get()) {
                throw new OutOfMemoryError();
            }
            tasks.add(task);
        };
        List<String> calls = new ArrayList<>();
        Runnable bug = () -> {
            calls.add("bug");
            throw new AssertionError("always");
        };
        DelayedExecutor retrying = disk.retrying(supervisor);
        retrying.run(bug, Duration.ZERO);
        retrying.run(() -> calls.add("next"), Duration.ZERO);

        isShort.set(false);
        heal();
        tasks.remove().run();
        tasks.remove().run();
        heal();

        assertThat(calls).containsExactly("bug", "next");
        assertThat(tasks).isEmpty();
    }

    private void heal() {
        for (int round = 0; round < 10; round++) {
            nanos += Duration.ofSeconds(2).toNanos();
            supervisor.repair();
            node.settle();
        }
        assertThat(supervisor.isWell()).isTrue();
    }

    private static final class Recorder implements ReplicaObserver, LayeredViews.Observer {

        final List<String> calls = new ArrayList<>();
        private int failures;

        Recorder(int failures) {
            this.failures = failures;
        }

        private void add(String call) {
            if (failures-- > 0) {
                throw new OutOfMemoryError("Java heap space");
            }
            calls.add(call);
        }

        @Override
        public void onApplied(State before, Commit commit, State after) {
            add("commit " + commit.revision());
        }

        @Override
        public void onApplied(LayeredView view, Commit commit, LayeredView.Step step) {
            add("commit " + commit.revision());
        }

        @Override
        public void onJumped(State before, State after) {
            add("jump " + before.revision() + "-" + after.revision());
        }

        @Override
        public void onJumped(LayeredView view, LayeredView.Step step) {
            onJumped(step.before().state(), step.after().state());
        }

        @Override
        public void onCandidates(State before, State after) {
            add("candidates");
        }

        @Override
        public void onCandidates(LayeredView view, LayeredView.Step step) {
            add("candidates");
        }
    }
}
