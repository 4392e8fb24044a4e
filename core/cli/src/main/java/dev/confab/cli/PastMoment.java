package dev.confab.cli;

import dev.confab.cli.client.ClusterClient;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;

/** A moment of the past as users write it: {@code 42}, {@code release-7}, {@code 2026-12-24T18:00:00Z}, {@code 30m ago}. */
public final class PastMoment {
    public static final String SYNTAX =
            "a revision (42), a label (release-7), a time (2026-12-24T18:00:00Z) or \"30m ago\"";

    private static final String AGO = " ago";

    private PastMoment() {}

    /** Returns it as the API takes it, which knows no "ago". */
    public static String fixed(String text) {
        return text.endsWith(AGO)
                ? Instant.now()
                        .minus(DurationConverter.parse(text.substring(0, text.length() - AGO.length())))
                        .toString()
                : text.matches("\\d{4}-\\d{2}-\\d{2}T.*") ? instant(text).toString() : text;
    }

    /** Whether it is neither a revision nor a time. */
    public static boolean isLabel(String text) {
        return !fixed(text).matches("\\d{1,18}|\\d{4}-\\d{2}-\\d{2}T.*");
    }

    /** As {@link #fixed(String)}, and replaces a label of that namespace with its revision. */
    public static String resolved(ClusterClient cluster, String namespace, String text) {
        if (!isLabel(text)) {
            return fixed(text);
        }
        Long revision = cluster.labels(namespace).labels().get(text);
        if (revision == null) {
            throw new IllegalArgumentException(
                    "a moment must be " + SYNTAX + ", but " + namespace + " has no label " + text);
        }
        return revision.toString();
    }

    /**
     * Parses a point in time.
     *
     * @throws IllegalArgumentException if it is no time
     */
    public static Instant instant(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("a time must be written as 2026-12-24T18:00:00Z, was " + text, e);
        }
    }
}
