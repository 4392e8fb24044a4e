package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.gossip.transport.HandshakeQueue.Priority;
import dev.confab.internal.supervision.Supervisor;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HandshakeQueueTest {

    private final AtomicLong now = new AtomicLong();
    private final Supervisor supervisor = new Supervisor("n", now::get);
    private final AtomicBoolean isOutOfThreads = new AtomicBoolean();
    private final HandshakeQueue queue = new HandshakeQueue(supervisor, "the handshake thread", this::newThread);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        released.complete(null);
        queue.close();
    }

    @Test
    void shouldTakeVotersThenBegunHandshakesThenTheNewest() {
        Executor first = connection(Priority.ORDINARY);
        Executor second = connection(Priority.ORDINARY);
        first.execute(() -> {});
        holdThread(second);

        step(connection(Priority.TO_VOTER), "to a voter");
        step(connection(Priority.FROM_VOTER_HOST), "from a voter");
        step(connection(Priority.ORDINARY), "old");
        step(first, "begun");
        step(second, "begun too");
        step(connection(Priority.ORDINARY), "new");

        assertThat(queue.backlogNanos()).isPositive();
        assertThat(release(6)).containsExactly("to a voter", "from a voter", "begun", "begun too", "new", "old");
        assertThat(queue.backlogNanos()).isZero();
    }

    @Test
    void shouldForgetAClosedConnectionAtOnce() {
        holdThread(connection(Priority.ORDINARY));
        EmbeddedChannel channel = new EmbeddedChannel();
        step(queue.executor(channel, () -> Priority.TO_VOTER), "closed");

        var unused = channel.close();

        assertThat(queue.backlogNanos()).isZero();
        step(connection(Priority.ORDINARY), "open");
        assertThat(release(1)).containsExactly("open");
    }

    @Test
    void shouldCloseTheLastInTurnAtItsLimit() {
        holdThread(connection(Priority.ORDINARY));
        step(connection(Priority.FROM_VOTER_HOST), "voter");
        EmbeddedChannel oldest = new EmbeddedChannel();
        step(queue.executor(oldest, () -> Priority.ORDINARY), "oldest");
        for (int waiting = 2; waiting < HandshakeQueue.WAITING_MAX; waiting++) {
            step(connection(Priority.ORDINARY), "follower");
        }
        assertThat(oldest.isOpen()).isTrue();

        step(connection(Priority.ORDINARY), "newest");

        assertThat(oldest.isOpen()).isFalse();
        assertThatThrownBy(oldest::checkException).hasMessageContaining("2048 TLS handshakes are waiting");
        assertThat(release(HandshakeQueue.WAITING_MAX))
                .startsWith("voter", "newest")
                .doesNotContain("oldest");
    }

    @Test
    void shouldReportAnErrorAndGoOn() {
        holdThread(connection(Priority.ORDINARY));
        connection(Priority.TO_VOTER).execute(() -> {
            throw new OutOfMemoryError("Java heap space");
        });
        step(connection(Priority.ORDINARY), "next");

        assertThat(release(1)).containsExactly("next");
        assertThat(supervisor.problem()).isPresent();
    }

    @Test
    void shouldCatchUpWhenItGetsItsThread() {
        isOutOfThreads.set(true);
        queue.start();
        step(connection(Priority.ORDINARY), "waited");
        assertThat(supervisor.isWell()).isFalse();

        isOutOfThreads.set(false);
        now.addAndGet(supervisor.repair());
        supervisor.repair();

        assertThat(release(1)).containsExactly("waited");
    }

    private Thread newThread(Runnable task) {
        if (isOutOfThreads.get()) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        return HostResolver.daemon(task, "handshakes");
    }

    private Executor connection(Priority priority) {
        return queue.executor(new EmbeddedChannel(), () -> priority);
    }

    private void step(Executor connection, String name) {
        connection.execute(() -> done.add(name));
    }

    /** Returns when nothing else waits. */
    private void holdThread(Executor connection) {
        await().pollInterval(Duration.ofMillis(1)).until(() -> queue.backlogNanos() == 0);
        CompletableFuture<Void> held = new CompletableFuture<>();
        connection.execute(() -> {
            held.complete(null);
            released.join();
        });
        assertThat(held).succeedsWithin(Duration.ofSeconds(30));
    }

    private List<String> release(int steps) {
        released.complete(null);
        await().pollInterval(Duration.ofMillis(1)).until(() -> done.size() >= steps);
        return done;
    }
}
