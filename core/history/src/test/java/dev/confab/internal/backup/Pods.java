package dev.confab.internal.backup;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.history.History;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.Canonical;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nodes that share a real directory, in virtual time. The test plays the part of Raft. */
final class Pods {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    private final Path shared;
    private final Random random = new Random(1);
    private final List<Pod> running = new ArrayList<>();
    private long seconds;

    Pods(Path shared) {
        this.shared = shared;
    }

    Pod start() {
        return start("shop", shared, Duration.ZERO);
    }

    Pod start(String location) {
        return start("shop", BackupLocation.parse(location), Duration.ZERO);
    }

    Pod start(String cluster, Path directory, Duration clockOffset) {
        return start(cluster, new BackupLocation.Directory(directory), clockOffset);
    }

    private Pod start(String cluster, BackupLocation directory, Duration clockOffset) {
        Pod pod = new Pod(cluster, directory, clockOffset);
        running.add(pod);
        pod.step();
        return pod;
    }

    void killAll() {
        running.clear();
    }

    long seconds() {
        return seconds;
    }

    void pass(int more) {
        for (int i = 0; i < more; i++) {
            seconds++;
            running.forEach(Pod::step);
        }
    }

    /** The names that end so, sorted. */
    List<String> files(String suffix) {
        try (Stream<Path> files = Files.list(shared)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    final class Pod {

        final Backups backups;
        final BackupContext context;

        /** The file by which it tests that the directory is writable. */
        final Path probe;

        Lineage lineage = Lineage.first(new UUID(random.nextLong(), random.nextLong()));
        boolean isLeader;

        /** Whether its calls on the directory hang. */
        boolean hangs;

        private final Replica replica = new Replica(PeerId.of("pod"), State.EMPTY, ReplicaLimits.DEFAULT);
        private final Queue<Runnable> work = new ArrayDeque<>();

        private Pod(String cluster, BackupLocation directory, Duration clockOffset) {
            InstantSource time = () -> NOON.plusSeconds(seconds).plus(clockOffset);
            Clock clock = time.withZone(ZoneOffset.UTC);
            long startNanos = random.nextLong();
            String process = HexFormat.of().toHexDigits(new Random(startNanos).nextLong());
            this.probe = shared.resolve(new BackupNames(cluster).temporary(0, 0, process + "-heartbeat"));
            this.context = new BackupContext(
                    replica.node(),
                    new BackupDirectory(directory, cluster, new Random(startNanos)),
                    clock,
                    () -> startNanos + Duration.ofSeconds(seconds).toNanos(),
                    work::add,
                    () -> {});
            History off =
                    History.inMemory(replica.node(), HistoryOptions.DEFAULT.off(), State.EMPTY, (task, delay) -> {});
            this.backups = new Backups(context, replica, off, () -> isLeader, () -> lineage);
        }

        void step() {
            backups.onTick();
            while (!hangs && !work.isEmpty()) {
                work.remove().run();
                backups.onTick();
            }
        }

        /** As the leader before the first commit. */
        Optional<Origin> claim() {
            isLeader = true;
            backups.requestOrigin();
            step();
            return backups.requestOrigin();
        }

        Pod found() {
            return found(claim().orElseThrow());
        }

        Pod found(Origin origin) {
            ClusterSettings settings =
                    new ClusterSettings(origin.lineage().clusterId(), Rules.NEWEST.version(), Limits.DEFAULT);
            return commit(origin.restored(), origin.lineage().epoch(), List.of(), settings);
        }

        Pod recover(State kept) {
            isLeader = true;
            return commit(kept, new Epoch(kept.head().epoch().counter() + 1, 5), List.of(), kept.settings());
        }

        Pod put(String value) {
            return put("app", value);
        }

        Pod put(String namespace, String value) {
            return commit(state(), state().head().epoch(), List.of(state().change(namespace, "key", value)), null);
        }

        private Pod commit(State before, Epoch epoch, List<Change> changes, @Nullable ClusterSettings settings) {
            return follow(
                    before.apply(Canonical.commit(before, epoch, NOON, new Cause("a", "pod", ""), changes, settings)));
        }

        Pod follow(State state) {
            replica.jump(state);
            step();
            return this;
        }

        State state() {
            return replica.state();
        }

        void close(boolean isLast) {
            work.add(() -> backups.writeLast(
                    state(), isLast, context.nanos() + Duration.ofMinutes(1).toNanos()));
            step();
            kill();
        }

        void kill() {
            running.remove(this);
        }
    }
}
