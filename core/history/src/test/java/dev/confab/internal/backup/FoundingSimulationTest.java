package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.history.Backup;
import dev.confab.internal.history.History;
import dev.confab.internal.replica.ApplyResult;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.StateMachine;
import dev.confab.model.RequestId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pods race for a real directory in virtual time. Each may pause, crash or be deleted between any two steps of its claim. None sees another
 * when it decides, so the directory alone must keep them apart. Some have a copy of it, or an empty one.
 */
final class FoundingSimulationTest {

    @TempDir
    private Path home;

    private final List<Pod> pods = new ArrayList<>();
    private final Set<String> acknowledged = new HashSet<>();
    private Random random;
    private Path shared;
    private long seconds;

    @SeededTest(30)
    void shouldAlwaysComeBackWithOneLeaderAndAllWrites(long seed) throws IOException {
        foundAndClose(seed);
        for (int life = 0; life < 3; life++) {
            start(shared);
            start(shared);
            start(random.nextBoolean() ? copy() : Files.createTempDirectory(home, "unshared"));
            for (int i = 0; i < 80; i++) {
                disturb(pods.get(random.nextInt(pods.size())));
            }
            Pod leader = awaitLeader();
            leader.write();
            pods.forEach(other -> leader.replica.jump(other.replica.state()));
            assertThat(leader.keys()).containsAll(acknowledged);
            pods.removeIf(pod -> random.nextBoolean());
            leader.close(random.nextInt(4) > 0);
        }
    }

    /** Step 1 reads the directory, and step 4 marks the claim as begun. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldSupersedeAClaimThatWasNeverBegunAfterThirtySeconds(int steps) throws IOException {
        foundAndClose(steps);
        pods.clear();
        Pod paused = new Pod(shared, State.EMPTY, null);
        IntStream.range(0, steps).forEach(step -> paused.step());
        Pod successor = start(shared);

        assertThat(awaitLeader()).isSameAs(successor);
        IntStream.range(0, 5).forEach(step -> paused.step());

        assertThat(seconds).isBetween(steps == 1 ? 0L : 30L, steps == 1 ? 10L : 40L);
        assertThat(paused.machine).isNull();
    }

    @Test
    void shouldLeaveAClaimThatWasBegunToItsPod() throws IOException {
        foundAndClose(1);
        pods.clear();
        Pod crashed = new Pod(shared, State.EMPTY, null);
        IntStream.range(0, 4).forEach(step -> crashed.step());
        Pod other = start(shared);

        for (; seconds < 100; seconds++) {
            other.step();
        }
        assertThat(other.machine).isNull();

        Pod restarted = crashed.restart();
        assertThat(awaitLeader()).isSameAs(restarted);
    }

    @Test
    void shouldFoundAnewInsteadIfTheRulesAreOlderOrTheLastBackupWasMovedAway() throws IOException {
        foundAndClose(1);
        assertThat(start(shared).objectionToFounding().orElseThrow()).contains("one pod continues it");

        Files.delete(Path.of(new BackupDirectory(new BackupLocation.Directory(shared), "shop", random)
                .list()
                .newest()
                .orElseThrow()
                .file()));
        assertThat(start(shared).objectionToFounding()).isEmpty();
        pods.get(0).step();
        assertThat(pods.get(0).continuation.waitsFor().orElseThrow()).contains("mount the directory that has it");

        shared = Files.createDirectory(home.resolve("older"));
        start(shared).found(Rules.GRANTS).close(true);
        assertThat(start(shared).objectionToFounding()).isEmpty();
    }

    private void foundAndClose(long seed) throws IOException {
        random = new Random(seed);
        shared = Files.createDirectory(home.resolve("shared"));
        start(shared).found(Rules.CONTINUATION).close(true);
    }

    private void disturb(Pod pod) throws IOException {
        int dice = random.nextInt(100);
        if (pod.machine != null) {
            pod.write();
            if (!pod.directory.equals(shared) && dice < 50) {
                pod.close(true); // so the copy gets to higher epochs
            }
        } else if (dice < 6) {
            pod.restart();
        } else if (dice < 10 && !pod.isIndispensable()) {
            pods.remove(pod);
            start(pod.directory);
        } else {
            seconds += dice < 35 ? HeartbeatWatch.SILENCE.toSeconds() : 1;
            pod.step();
        }
    }

    private Pod awaitLeader() {
        for (int i = 0; i < 200 && leaders().isEmpty(); i++) {
            seconds++;
            pods.forEach(Pod::step);
        }
        assertThat(leaders()).hasSize(1);
        return leaders().get(0);
    }

    private List<Pod> leaders() {
        return pods.stream()
                .filter(pod -> pod.machine != null && pod.directory.equals(shared))
                .toList();
    }

    private Pod start(Path directory) {
        Pod pod = new Pod(directory, State.EMPTY, null);
        pods.add(pod);
        return pod;
    }

    private Path copy() throws IOException {
        Path copy = Files.createTempDirectory(home, "copy");
        try (Stream<Path> files = Files.list(shared)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        return copy;
    }

    private final class Pod implements Continuation.Host {

        private final Path directory;
        private final BackupDirectory files;
        private final Replica replica;
        private final Backups backups;
        private final Continuation continuation;
        private ClosedEpoch stored;

        /** Null unless it leads. */
        private StateMachine machine;

        Pod(Path directory, State copy, ClosedEpoch stored) {
            this.directory = directory;
            this.stored = stored;
            this.files = new BackupDirectory(new BackupLocation.Directory(directory), "shop", random);
            this.replica = new Replica(PeerId.of("pod"), copy, ReplicaLimits.DEFAULT);
            BackupContext context = new BackupContext(
                    replica.node(),
                    files,
                    Clock.fixed(Client.NOON, ZoneOffset.UTC),
                    () -> TimeUnit.SECONDS.toNanos(seconds),
                    Runnable::run,
                    () -> {});
            History off = History.inMemory(replica.node(), HistoryOptions.DEFAULT.off(), copy, (task, delay) -> {});
            this.backups =
                    new Backups(context, replica, off, () -> machine != null, () -> Lineage.first(new UUID(2, 2)));
            this.continuation = new Continuation(context, replica, this, random);
            backups.continueBy(continuation);
        }

        void step() {
            continuation.onTick();
        }

        Optional<String> objectionToFounding() {
            backups.onTick();
            return backups.objection();
        }

        Pod found(int rules) {
            machine = Client.foundedWithRules(rules).machine;
            replica.jump(machine.state());
            backups.onTick();
            write();
            return this;
        }

        void write() {
            String key = Long.toHexString(random.nextLong());
            commit(new Command.Update(List.of(), List.of(new Operation.Put("app", key, "")), false));
            if (directory.equals(shared)) {
                acknowledged.add(key);
            }
        }

        private void commit(Command command) {
            Head seen = machine.state().head();
            Request request = new Request(
                    new RequestId(random.nextLong(), 1),
                    seen.epoch(),
                    seen.revision(),
                    new Cause("a", "pod", ""),
                    command);
            assertThat(replica.offer(machine.apply(new BatchItem.Whole(request), Client.NOON)
                            .commit()))
                    .isEqualTo(ApplyResult.APPLIED);
        }

        Set<String> keys() {
            return replica.state().namespace("app").keys();
        }

        /** Restarts with its directory. Unless {@code isMarked}, it crashed just before it marked the heartbeat. */
        void close(boolean isMarked) {
            backups.writeLast(replica.state(), isMarked, TimeUnit.SECONDS.toNanos(seconds + 60));
            if (!isMarked) {
                continuation.prepareEnd(replica.state());
            }
            restart();
        }

        Pod restart() {
            Pod next = new Pod(directory, replica.state(), stored);
            pods.remove(this);
            pods.add(next);
            return next;
        }

        /** Whether only this pod knows that an open heartbeat has had no write. Deleting it would be an end that is not orderly. */
        boolean isIndispensable() throws IOException {
            return stored != null
                    && files.latestHeartbeat(files.list()).orElseThrow().contains("closed=false");
        }

        @Override
        public boolean needsLeader() {
            return machine == null;
        }

        @Override
        public Optional<ClosedEpoch> stored() {
            return Optional.ofNullable(stored);
        }

        @Override
        public void store(ClosedEpoch closed) {
            stored = closed;
        }

        @Override
        public Optional<String> objection(State closed) {
            return Optional.empty();
        }

        @Override
        public void lead(Backup backup, Epoch next) {
            machine = new StateMachine();
            replica.jump(backup.state());
            commit(new Command.Recover(backup.state(), next, true));
        }
    }
}
