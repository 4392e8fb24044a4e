package dev.confab.internal.rollout;

import dev.confab.internal.disk.PrivateFiles;
import dev.confab.internal.replica.DurableFile;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code trials}: for each rollout, how the {@link LastRun} of this node ended. A death is written down in advance, and
 * taken back if it does not come. A line with the format, on a client one with its cluster, then {@code <id> <last run>} for each.
 * Confined to the node loop.
 */
final class TrialsFile {

    private static final Log log = Log.of(TrialsFile.class);
    private static final String HEADER = "confab trials ";
    private static final String CLUSTER = "cluster ";
    private static final int FORMAT = 1;

    /** Entries of rollouts that the node does not know stay: its copy on disk may be older than they are. */
    private static final int ENTRIES_MAX = 2 * Rollouts.OPEN_MAX;

    private final Map<String, LastRun> lastRuns = new LinkedHashMap<>();
    private @Nullable Path file;
    private @Nullable String cluster;
    private boolean isDirty;
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    /** Reads it; blocks on the disk. Without a directory nothing is kept. */
    TrialsFile(@Nullable Path directory) {
        this(directory, "trials");
    }

    private TrialsFile(@Nullable Path directory, String name) {
        file = directory == null ? null : directory.resolve(name);
        if (file != null && Files.exists(file)) {
            read(file);
        }
    }

    /** Reads that of a client, and creates its directory. Blocks on the disk. */
    static TrialsFile ofClient(Path path) {
        try {
            PrivateFiles.createDirectory(Objects.requireNonNull(path.getParent()));
        } catch (IOException e) {
            log.debug("the directory of {} cannot be created; each write warns of it", path, e);
        }
        TrialsFile trials = new TrialsFile(path.getParent(), path.getFileName().toString());
        trials.lastRuns.replaceAll((id, lastRun) -> lastRun == LastRun.DIED ? LastRun.CRASHED : lastRun);
        return trials;
    }

    private void read(Path from) {
        try {
            List<String> lines = Files.readAllLines(from, StandardCharsets.ISO_8859_1);
            if (!lines.isEmpty()
                    && lines.get(0).matches(HEADER + "[0-9]+")
                    && !lines.get(0).equals(HEADER + FORMAT)) {
                log.warn(
                        "{} has a later format than {} and stays as it is; deaths during rollouts are not counted",
                        from,
                        FORMAT);
                file = null;
                return;
            }
            lines.forEach(this::readLine);
        } catch (IOException e) {
            log.warn("{} cannot be read: {}; earlier deaths during rollouts are not counted", from, e.toString());
        }
    }

    private void readLine(String line) {
        if (line.startsWith(CLUSTER)) {
            cluster = line.substring(CLUSTER.length());
        }
        for (LastRun each : LastRun.values()) {
            if (line.endsWith(" " + each.name())) {
                lastRuns.put(line.substring(0, line.indexOf(' ')), each);
            }
        }
    }

    LastRun get(String rollout) {
        return lastRuns.getOrDefault(rollout, LastRun.WELL);
    }

    void set(String rollout, LastRun lastRun) {
        isDirty |= lastRun != get(rollout);
        lastRuns.remove(rollout);
        if (lastRun != LastRun.WELL) {
            lastRuns.put(rollout, lastRun);
        }
        if (lastRuns.size() > ENTRIES_MAX) {
            lastRuns.remove(lastRuns.keySet().iterator().next());
        }
    }

    /** Drops the entries if they are of another cluster, which may have used the same rollout ids. */
    void keepOnlyOf(UUID clusterId) {
        String present = clusterId.toString();
        if (cluster != null && !cluster.equals(present)) {
            isDirty |= !lastRuns.isEmpty();
            lastRuns.clear();
        }
        cluster = present;
    }

    /** Writes what has changed, on that executor. The future completes also if the disk fails: the leader still guards the rollout. */
    CompletableFuture<Void> save(Executor disk) {
        Path to = file;
        if (to == null || !(isDirty || written.isCompletedExceptionally())) {
            return CompletableFuture.completedFuture(null);
        }
        StringBuilder text = new StringBuilder(HEADER + FORMAT + "\n");
        if (cluster != null) {
            text.append(CLUSTER).append(cluster).append('\n');
        }
        lastRuns.forEach((id, lastRun) ->
                text.append(id).append(' ').append(lastRun.name()).append('\n'));
        written = CompletableFuture.runAsync(() -> write(to, text.toString()), disk);
        isDirty = false;
        return written;
    }

    private static void write(Path to, String text) {
        try {
            // Clients of one name may share a directory.
            DurableFile.replaceShared(to, out -> out.write(text.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (IOException e) {
            log.warn("{} cannot be written: {}; deaths during rollouts are not counted", to, e.toString());
        }
    }
}
