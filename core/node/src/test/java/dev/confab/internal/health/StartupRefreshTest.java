package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A node that was started with a copy on its disk, or without. */
final class StartupRefreshTest {

    private static final Duration BOUND = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(50);

    private final AtomicInteger asked = new AtomicInteger();
    private final CompletableFuture<Void> answer = new CompletableFuture<>();
    private OptionalLong age = OptionalLong.of(1);
    private boolean hasDiskFailed;

    /** Proves that a view which is live, and a few seconds old, does not hide what was written right before the start. */
    @Test
    void shouldWaitForWhatTheLeaderHasAlsoIfTheViewIsLive() throws Exception {
        StartupRefresh start = startWith(CommitHistory.founded().state());
        CompletableFuture<Void> ready = CompletableFuture.runAsync(() -> await(start, LONG, LONG));

        assertThat(ready).failsWithin(SHORT);
        answer.complete(null);

        ready.get(10, TimeUnit.SECONDS);
    }

    @Test
    void shouldGoOnWithItsCopyWhenItsTimeIsOverAndNotWaitAgain() {
        age = OptionalLong.empty();
        StartupRefresh start = startWith(CommitHistory.founded().state());

        await(start, SHORT, LONG);
        await(start, LONG, LONG);

        assertThat(asked).hasValue(1);
    }

    @Test
    void shouldWaitNoLongerThanItMay() {
        await(startWith(CommitHistory.founded().state()), LONG, SHORT);
    }

    @Test
    void shouldNotWaitForALogOnAFailedDisk() {
        age = OptionalLong.empty();
        hasDiskFailed = true;

        await(startWith(CommitHistory.founded().state()), LONG, LONG);
    }

    @Test
    void shouldNotWaitWithoutACopy() {
        await(startWith(State.EMPTY), LONG, LONG);

        assertThat(asked).hasValue(0);
    }

    private void await(StartupRefresh start, Duration liveMax, Duration atMost) {
        start.await(BOUND, liveMax, atMost, within -> {
            asked.incrementAndGet();
            return answer;
        });
    }

    private StartupRefresh startWith(State copy) {
        Replica replica = new Replica(PeerId.of("a"), copy, ReplicaLimits.DEFAULT);
        ViewFreshness view = new ViewFreshness(replica, (epoch, now) -> age, () -> false, AgeClock.system());
        SeedContacts nobody = new SeedContacts(List.of(), List.of(), System::nanoTime);
        return new StartupRefresh("a", replica, view, nobody, () -> hasDiskFailed, Clock.systemUTC(), System::nanoTime);
    }
}
