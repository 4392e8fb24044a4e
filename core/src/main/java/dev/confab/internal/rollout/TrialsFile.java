package dev.confab.internal.rollout;

import dev.confab.internal.replica.DurableFile;
import dev.confab.internal.state.rollout.Rollouts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code trials}: for each rollout, how often this node has died with its candidates. A death is written down in advance, and
 * taken back if it does not come. A line with the format, then {@code <id> <deaths>} for each. Confined to the node loop.
 */
final class TrialsFile {

    private static final Logger log = LoggerFactory.getLogger(TrialsFile.class);
    private static final String HEADER = "confab trials ";
    private static final int FORMAT = 1;
    private static final Pattern LINE = Pattern.compile("(\\S+) ([0-9])");

    /** Entries of rollouts that the node does not know stay: its copy on disk may be older than they are. */
    private static final int ENTRIES_MAX = 2 * Rollouts.OPEN_MAX;

    private final Map<String, Integer> deaths = new LinkedHashMap<>();
    private @Nullable Path file;
    private boolean isDirty;

    /** Reads it; blocks on the disk. Without a directory nothing is kept. */
    TrialsFile(@Nullable Path directory) {
        file = directory == null ? null : directory.resolve("trials");
        if (file != null && Files.exists(file)) {
            read(file);
        }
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
            lines.stream()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .forEach(line -> deaths.put(line.group(1), Integer.valueOf(line.group(2))));
        } catch (IOException e) {
            log.warn("{} cannot be read: {}; earlier deaths during rollouts are not counted", from, e.toString());
        }
    }

    int deaths(String rollout) {
        return deaths.getOrDefault(rollout, 0);
    }

    void set(String rollout, int count) {
        isDirty |= count != deaths(rollout);
        deaths.remove(rollout);
        if (count > 0) {
            deaths.put(rollout, count);
        }
        if (deaths.size() > ENTRIES_MAX) {
            deaths.remove(deaths.keySet().iterator().next());
        }
    }

    /** Writes what has changed, on that executor. The future completes also if the disk fails: the leader still guards the rollout. */
    CompletableFuture<Void> save(Executor disk) {
        Path to = file;
        if (to == null || !isDirty) {
            return CompletableFuture.completedFuture(null);
        }
        isDirty = false;
        StringBuilder text = new StringBuilder(HEADER + FORMAT + "\n");
        deaths.forEach((id, count) -> text.append(id).append(' ').append(count).append('\n'));
        return CompletableFuture.runAsync(() -> write(to, text.toString()), disk);
    }

    private static void write(Path to, String text) {
        try {
            DurableFile.replace(to, ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (IOException e) {
            log.warn("{} cannot be written: {}; deaths during rollouts are not counted", to, e.toString());
        }
    }
}
