package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FakeMachine;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ViewFreshnessTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicBoolean isShowingBundle = new AtomicBoolean();

    /** Somebody said that an empty view has everything: of a cluster that has committed nothing that is true, and says nothing. */
    @Test
    void shouldKnowNoAgeOfAViewWithoutACommit() {
        assertThat(clockOver(State.EMPTY).age()).isEmpty();
        assertThat(clockOver(CommitHistory.founded().state()).age()).contains(Duration.ofNanos(1));
    }

    @Test
    void shouldWaitForAYoungViewOnlyAsLongAsItMay() {
        clockOver(State.EMPTY).await(Duration.ofSeconds(1), Duration.ofMillis(1));
    }

    @Test
    void shouldCountASleepIntoTheAgeAndNotIntoAWait() {
        FakeMachine machine = new FakeMachine();
        long confirmedNanos = machine.clock.nanos();
        Replica replica = new Replica(PeerId.of("a"), CommitHistory.founded().state(), ReplicaLimits.DEFAULT);
        ViewFreshness view = new ViewFreshness(
                replica, (epoch, now) -> OptionalLong.of(now - confirmedNanos), () -> false, machine.clock);
        machine.sleep(LONG);

        assertThat(view.age().orElseThrow()).isGreaterThanOrEqualTo(LONG);

        view.await(Duration.ofSeconds(1), LONG, () -> {
            machine.sleep(LONG);
            return asked.incrementAndGet() == 3;
        });
        assertThat(asked).hasValue(3);
    }

    /** The replica is young already, and what the application reads is still the bundle. */
    @Test
    void shouldWaitUntilTheBundleIsLifted() throws Exception {
        // given
        isShowingBundle.set(true);
        ViewFreshness clock = clockOver(CommitHistory.founded().state());
        CompletableFuture<Void> waited =
                CompletableFuture.runAsync(() -> clock.await(Duration.ofSeconds(1), LONG), command -> {
                    Thread thread = new Thread(command, "waits");
                    thread.setDaemon(true);
                    thread.start();
                });

        // when // then
        await().until(() -> asked.get() > 0);
        await().until(() -> asked.get() > 1);
        assertThat(waited).isNotDone();
        isShowingBundle.set(false);
        waited.get(10, TimeUnit.SECONDS);
    }

    private ViewFreshness clockOver(State state) {
        Replica replica = new Replica(PeerId.of("a"), state, ReplicaLimits.DEFAULT);
        return new ViewFreshness(replica, (epoch, now) -> OptionalLong.of(1), this::isShowingBundle, AgeClock.system());
    }

    private boolean isShowingBundle() {
        asked.incrementAndGet();
        return isShowingBundle.get();
    }
}
