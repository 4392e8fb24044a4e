package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.InMemoryNetwork;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.journal.Disk;
import dev.confab.internal.journal.DiskFile;
import dev.confab.internal.journal.RealDisk;
import dev.confab.internal.state.Request;
import dev.confab.internal.supervision.Supervisor;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters whose threads run out of heap or stall. */
@Tag("slow")
final class LedgerShortageTest {

    private static final List<VoterId> IDS =
            Stream.of("a", "b", "c").map(name -> VoterId.of(PeerId.of(name))).toList();

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<Voter> voters = new CopyOnWriteArrayList<>();
    private final List<RecordingListener> listeners = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home;

    @BeforeEach
    void found() {
        IDS.forEach(id -> voters.add(new Voter(id)));
        commit(LedgerFixtures.found());
        awaitAgreementAt(1);
    }

    @AfterEach
    void close() throws InterruptedException {
        for (Voter voter : voters) {
            voter.ledger.close();
            voter.thread.shutdownNow();
            assertThat(voter.thread.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
            voter.transport.close();
        }
    }

    @Test
    void shouldReopenAllVotersThatRunOutOfHeapInAnEntry() {
        voters.forEach(voter -> voter.told.nextError.set(new OutOfMemoryError("Java heap space")));

        commit(put(0));

        awaitAgreementAt(2);
        assertThat(listeners).hasSize(6);
    }

    @Test
    void shouldCommitEachWriteOnceWhileDiskAccessAndSendingRunOutOfHeap() {
        List<Request> puts = new ArrayList<>();
        Random random = new Random(65);
        for (int i = 0; i < 5; i++) {
            puts.add(put(i));
        }

        for (Request put : puts) {
            voters.forEach(voter -> voter.callsUntilError.set(random.nextInt(12)));
            commit(put);
        }
        voters.forEach(voter -> voter.callsUntilError.set(0));

        awaitAgreementAt(6);
        assertThat(listeners).hasSizeGreaterThan(3);
    }

    @Test
    void shouldHandOverToTheOnlyVoterThatIsNotStalledAndNotTakeItBack() {
        Voter old = leader();
        Voter healthy = voters.get((voters.indexOf(old) + 1) % 3);

        voters.forEach(voter -> voter.isStalled = voter != healthy);

        patiently().until(healthy.ledger::isLeader);
        assertThat(healthy.ledger.handOver(Duration.ofMillis(300)).join()).isFalse();
        assertThat(listeners).as("a stall reopens nothing").hasSize(3);
    }

    private Request put(int number) {
        return LedgerFixtures.put(leader().told.head(), "key-" + number, "value");
    }

    private void commit(Request request) {
        byte[] batch = LedgerFixtures.batch(request);
        patiently()
                .ignoreExceptions()
                .until(() -> leader().ledger.propose(batch).get(2, TimeUnit.SECONDS) != null);
    }

    private Voter leader() {
        return patiently()
                .until(() -> voters.stream().filter(v -> v.ledger.isLeader()).findAny(), Optional::isPresent)
                .orElseThrow();
    }

    private void awaitAgreementAt(long revision) {
        patiently()
                .untilAsserted(() -> assertThat(voters).allSatisfy(voter -> {
                    assertThat(voter.supervisor.problem()).isEmpty();
                    assertThat(voter.told.head().revision()).isEqualTo(revision);
                    assertThat(voter.told.head()).isEqualTo(voters.get(0).told.head());
                }));
        assertThat(listeners).allSatisfy(told -> assertThat(told.failures).isEmpty());
    }

    private static ConditionFactory patiently() {
        return await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(30));
    }

    /** Its pauses before reopening are a tenth of the real ones. */
    private final class Voter {

        final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        final Supervisor supervisor = new Supervisor("test", () -> 3 * System.nanoTime());
        final AtomicInteger callsUntilError = new AtomicInteger();
        final VoterId id;
        final Transport transport;
        final Ledger ledger;
        volatile RecordingListener told = new RecordingListener();
        volatile boolean isStalled;

        Voter(VoterId id) {
            this.id = id;
            this.transport = ChangingGroup.reusable(network.start("test", id.node()));
            LedgerOptions options = new LedgerOptions(
                    home.resolve(id.node().name()), true, this::disk, Duration.ofMillis(200), Duration.ofMillis(40));
            ReopeningLedger.Opener opener = threads -> {
                told = new RecordingListener();
                listeners.add(told);
                return RaftLedger.start(id, IDS, options, transport, this::address, Clock.systemUTC(), told, threads);
            };
            this.ledger = new ReopeningLedger(id.node(), opener, this::later, supervisor, () -> isStalled);
            var unused = thread.scheduleWithFixedDelay(supervisor::repair, 0, 10, TimeUnit.MILLISECONDS);
        }

        private void later(Runnable task, Duration delay) {
            var unused = thread.schedule(task, delay.toMillis() / 10, TimeUnit.MILLISECONDS);
        }

        private Optional<Address> address(PeerId peer) {
            allocate();
            return voters.stream()
                    .filter(voter -> voter.id.node().equals(peer))
                    .map(voter -> voter.transport.advertised())
                    .findAny();
        }

        private Disk disk(Path directory) throws IOException {
            return failing(Disk.class, new RealDisk(directory));
        }

        private <T> T failing(Class<T> type, T real) {
            Class<?>[] types = {type};
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), types, (proxy, method, arguments) -> {
                try {
                    allocate();
                    Object result = method.invoke(real, arguments);
                    return result instanceof DiskFile file ? failing(DiskFile.class, file) : result;
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            }));
        }

        private void allocate() {
            if (callsUntilError.decrementAndGet() == 0) {
                throw new OutOfMemoryError("Java heap space");
            }
        }
    }
}
