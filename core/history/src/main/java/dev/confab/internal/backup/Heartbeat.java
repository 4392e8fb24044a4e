package dev.confab.internal.backup;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.text.Escapes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The content of a heartbeat file: lines of {@code name=value}, so that an operator can read it. Immutable.
 *
 * @param revision how far the leader had come
 */
record Heartbeat(Lineage lineage, String node, long revision, Phase phase) {

    enum Phase {
        OPEN,
        /** The last voter has closed, after its last backup. */
        CLOSED,
        /** As {@link #CLOSED}, and that voter does not lead again without a {@link Claim}. */
        CONTINUABLE
    }

    private static final int FORMAT = 1;
    private static final String MOVED_TO = "moved-to";

    /** The last heartbeat of a retired directory. Its format stops earlier releases too. */
    static String retired(BackupLocation successor) {
        return "format=" + (FORMAT + 1) + "\n" + MOVED_TO + "=" + successor + "\n";
    }

    boolean isClosed() {
        return phase != Phase.OPEN;
    }

    /** Returns the text; the nonce makes it differ from the one before, whatever the clocks do. */
    String encode(long nonce) {
        return String.join(
                "\n",
                "format=" + FORMAT,
                "cluster-id=" + lineage.clusterId(),
                "epoch=" + lineage.epoch().counter(),
                "epoch-id=" + lineage.epoch().id(),
                "node=" + node,
                "revision=" + revision,
                "closed=" + isClosed(),
                "continuable=" + (phase == Phase.CONTINUABLE),
                "nonce=" + nonce + "\n");
    }

    /**
     * Returns empty if the text is damaged or incomplete.
     *
     * @throws IllegalStateException if a later release wrote it, or the directory is retired
     */
    static Optional<Heartbeat> decode(String text, String file) {
        Map<String, String> fields = fields(text);
        try {
            if (fields.containsKey(MOVED_TO)) {
                throw new IllegalStateException("these backups are retired and stale, as " + file
                        + " says; use those in " + Escapes.line(fields.get(MOVED_TO)));
            }
            int format = Integer.parseInt(fields.getOrDefault("format", ""));
            if (format > FORMAT) {
                throw new IllegalStateException(
                        "heartbeat " + file + " has format " + format + " and this release reads format " + FORMAT
                                + "; use the release that wrote it or a later one");
            }
            return fields.containsKey("nonce") ? Optional.of(of(fields)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static Map<String, String> fields(String text) {
        Map<String, String> fields = new HashMap<>();
        text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> fields.put(pair[0], pair[1]));
        return fields;
    }

    private static Heartbeat of(Map<String, String> fields) {
        Epoch epoch = new Epoch(number(fields, "epoch"), number(fields, "epoch-id"));
        Phase closed = "true".equals(fields.get("continuable")) ? Phase.CONTINUABLE : Phase.CLOSED;
        return new Heartbeat(
                new Lineage(UUID.fromString(fields.getOrDefault("cluster-id", "")), epoch),
                fields.getOrDefault("node", ""),
                number(fields, "revision"),
                "true".equals(fields.get("closed")) ? closed : Phase.OPEN);
    }

    private static long number(Map<String, String> fields, String name) {
        return Long.parseLong(fields.getOrDefault(name, ""));
    }
}
