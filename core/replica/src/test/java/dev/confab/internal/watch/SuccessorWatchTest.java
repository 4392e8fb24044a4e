package dev.confab.internal.watch;

import static dev.confab.testing.CommitHistory.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.ListenerEpoch;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.Canonical;
import dev.confab.testing.CommitHistory;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Listeners in a cluster that was founded from a backup of revision 2, and so uses the old cluster's positions again. */
final class SuccessorWatchTest {

    private final CommitHistory old = CommitHistory.founded().grow(9);
    private final CommitHistory successor = old.successor(2);
    private final long successorEpoch = ListenerEpoch.of(successor.state());
    private final Replica replica = new Replica(PeerId.of("n"), State.EMPTY, ReplicaLimits.DEFAULT);
    private final ManualExecutor executor = new ManualExecutor();
    private final WatchHub hub = WatchHub.over(replica, replica, executor, () -> 0, 3);
    private final List<String> heard = new ArrayList<>();
    private final ManualExecutor checks = new ManualExecutor();
    private boolean isConfirmed;

    SuccessorWatchTest() {
        hub.checkPositionsBy(bound -> isConfirmed, (pause, task) -> checks.execute(task));
    }

    /** The node is at revision 5 of epoch 1. */
    @ParameterizedTest
    @CsvSource({"1, 4", "1, 5", "1, 10", "2, 4"})
    void shouldTellThePresentValuesToAListenerThatResumes(long epoch, long revision) {
        replica.jump(successor.state());
        put("a");
        put("b");

        listen(Watch.namespace().after(epoch, revision));
        confirmView();
        put("c");

        assertThat(heard).containsExactly("all of [a, b, key-1]", "[c]");
    }

    @Test
    void shouldReplayTheCommitsAfterOneOfItsOwnEvents() {
        replica.jump(successor.state());
        List<WatchEvent> events = new ArrayList<>();
        hub.listen(SHOP, Watch.namespace(), events::add);
        put("a");
        put("b");

        listen(Watch.namespace().after(events.get(0).epoch(), events.get(0).revision()));

        assertThat(heard).containsExactly("[b]");
    }

    @Test
    void shouldTellThePresentValuesOfTheOldClusterToAListenerOfTheSuccessor() {
        replica.jump(old.stateAt(3));

        listen(Watch.namespace().after(successorEpoch, 3));
        confirmView();

        assertThat(heard).containsExactly("all of [key-1, key-2]");
    }

    @Test
    void shouldTellTheDifferenceIfAClientReturnsToALowerEpoch() {
        replica.jump(CommitHistory.founded(new Epoch(50, 1)).state());
        listen(Watch.namespace());

        replica.replace(old.stateAt(2));
        executor.runAll();

        assertThat(heard).containsExactly("[key-1]");
    }

    @Test
    void shouldTellThePresentValuesIfTheFirstCommitOfARestoreEndsTheEpochBeforeThePosition() {
        State backup = old.stateAt(2);
        replica.jump(backup);
        listen(Watch.namespace().after(1, 5));

        replica.goOn(Canonical.commit(
                backup, new Epoch(50, 1), backup.time(), new Cause("ann", "n", ""), List.of(), backup.settings()));
        executor.runAll();

        assertThat(heard).containsExactly("all of [key-1]");
    }

    @Test
    void shouldEndAWaitWhenAnEmptyNodeReachesThePosition() {
        listen(Watch.namespace().after(1, 10));
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        hub.toldUpTo(10, (listener, told) -> waits.add(told));

        replica.jump(old.state());

        assertThat(waits.get(0)).isCompleted();
    }

    @Test
    void shouldTellThePresentValuesIfTheListenerResumedOnAnEmptyNode() {
        listen(Watch.namespace().after(1, 4));

        replica.jump(successor.state());
        executor.runAll();
        put("a");

        assertThat(heard).containsExactly("all of [key-1]", "[a]");
    }

    @Test
    void shouldTellNothingOlderThanThePositionWhileTheNodeLags() {
        replica.jump(successor.state());

        listen(Watch.namespace().after(successorEpoch, 5));
        put("a");
        checks.runOneOf(new Random(1));
        put("b");
        confirmView();
        put("c");

        assertThat(heard).containsExactly("[c]");
    }

    @Test
    void shouldTellNothingToAListenerThatALaggingNodeOfItsOwnClusterHasReached() {
        replica.jump(old.stateAt(9));
        listen(Watch.namespace().after(1, 10));
        replica.offer(old.commit(10));

        confirmView();

        assertThat(heard).isEmpty();
    }

    @Test
    void shouldWaitForAListenerThatIsHeldBackUntilTheNodeHasCaughtUp() {
        replica.jump(successor.state());
        listen(Watch.namespace().after(successorEpoch + 1, 10));
        put("a");
        List<CompletableFuture<Void>> waits = new ArrayList<>();

        hub.toldUpTo(4, (listener, told) -> waits.add(told));

        assertThat(hub.hasTold(4)).isFalse();
        assertThat(waits.get(0)).isNotDone();
        confirmView();
        assertThat(hub.hasTold(4)).isTrue();
        assertThat(waits.get(0)).isCompleted();
    }

    @Test
    void shouldEndTheChecksForAClosedSubscription() {
        replica.jump(successor.state());

        hub.listen(SHOP, Watch.namespace().after(successorEpoch, 10), event -> {})
                .close();
        checks.runOneOf(new Random(1));

        assertThat(checks.size()).isZero();
    }

    @Test
    void shouldNotEndAWaitIfARestoreLeadsToTheSameRevision() {
        replica.jump(old.stateAt(3));
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        List<Boolean> wasOver = new ArrayList<>();
        hub.listen(
                SHOP,
                Watch.namespace().withPresent(),
                event -> wasOver.add(waits.get(0).isDone()));
        State backup = old.stateAt(2);
        Cause cause = new Cause("ann", "n", "");
        State restored = backup.apply(
                Canonical.commit(backup, new Epoch(2, 1), backup.time(), cause, List.of(), backup.settings()));

        replica.jump(restored);
        hub.toldUpTo(3, (listener, told) -> waits.add(told));
        List<Change> next = List.of(restored.change(SHOP, "a", "1"));
        replica.offer(Canonical.commit(restored, new Epoch(2, 1), backup.time(), cause, next, null));
        executor.runAll();

        assertThat(wasOver).containsExactly(false, false);
    }

    @Test
    void shouldReplayTheCommitsAfterARevisionOfThePresentEpoch() {
        replica.jump(successor.state());
        put("a");
        put("b");
        put("c");

        listen(Watch.namespace().after(4));

        assertThat(heard).containsExactly("[b]", "[c]");
    }

    @Test
    void shouldNotEndAWaitByARevisionOfTheOldCluster() {
        replica.jump(old.state());
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        List<Boolean> wasOver = new ArrayList<>();
        hub.listen(
                SHOP,
                Watch.namespace().withPresent(),
                event -> wasOver.add(waits.get(0).isDone() || hub.hasTold(3)));

        replica.replace(successor.state());
        hub.toldUpTo(3, (listener, told) -> waits.add(told));
        executor.runAll();

        assertThat(wasOver).containsExactly(false, false);
        assertThat(waits.get(0)).isCompleted();
    }

    private void listen(Watch watch) {
        hub.listen(SHOP, watch, event -> heard.add(text(event)));
        executor.runAll();
    }

    private void confirmView() {
        isConfirmed = true;
        checks.runAll();
        executor.runAll();
    }

    private static String text(WatchEvent event) {
        return (event.isComplete() ? "all of " : "") + event.keys();
    }

    private void put(String key) {
        replica.offer(successor.put(key, "1"));
        executor.runAll();
    }
}
