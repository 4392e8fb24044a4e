package dev.confab.cli;

import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.options.Durations;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A moment of the past as users write it: {@code 42}, {@code release-7}, {@code 2026-12-24T18:00:00Z}, {@code 30m ago}. */
public final class PastMoment {
    public static final String ROLLBACK_SYNTAX =
            "a revision (42), a label (release-7), a time (2026-12-24T18:00:00Z) or \"30m ago\"";

    public static final String SYNTAX =
            "a revision (42), a label (release-7), a date (2026-12-24), a time (2026-12-24T18:00:00Z) or \"30m ago\"";

    private static final String AGO = " ago";

    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");

    private PastMoment() {}

    /** Returns it as the API takes it, which knows no "ago". */
    public static String fixed(String text) {
        return text.endsWith(AGO)
                ? Instant.now()
                        .minus(Durations.parse(text.substring(0, text.length() - AGO.length())))
                        .toString()
                : text.matches("\\d{4}-\\d{2}-\\d{2}T.*") ? instant(text).toString() : text;
    }

    /** As {@link #fixed(String)}, and also takes a date, unless the namespace has a label of that name. */
    public static String fixedOrDate(ClusterClient cluster, @Nullable String namespace, String text) {
        return isDate(text)
                        && (namespace == null
                                || !cluster.labels(namespace).labels().containsKey(text))
                ? instantOrDate(cluster.program(), text).toString()
                : fixed(text);
    }

    /** Whether it has the form of a date without a time. A label may have it too. */
    public static boolean isDate(String text) {
        return DATE.matcher(text).matches();
    }

    /** Whether it is neither a revision nor a time. */
    public static boolean isLabel(String text) {
        return !fixed(text).matches("\\d{1,18}|\\d{4}-\\d{2}-\\d{2}T.*");
    }

    /** As {@link #fixedOrDate(ClusterClient, String, String)}, and replaces a label of that namespace with its revision. */
    public static String resolved(ClusterClient cluster, String namespace, String text) {
        String fixed = fixedOrDate(cluster, namespace, text);
        if (!isLabel(fixed)) {
            return fixed;
        }
        Long revision = cluster.labels(namespace).labels().get(text);
        if (revision == null) {
            throw new IllegalArgumentException(
                    "a moment must be " + SYNTAX + ", but " + namespace + " has no revision label " + text);
        }
        return revision.toString();
    }

    /** As {@link #resolved}, for the value of that option. Without a namespace it refuses a label. */
    public static String revisionOrTime(ClusterClient cluster, @Nullable String namespace, String option, String text) {
        String fixed = namespace == null ? fixedOrDate(cluster, null, text) : resolved(cluster, namespace, text);
        if (isLabel(fixed)) {
            throw new IllegalArgumentException(
                    option + " must be " + SYNTAX + ", was " + text + "; a label needs its NAMESPACE");
        }
        return fixed;
    }

    /** As {@link #instant(String)}, and takes a date as 00:00 UTC. It says so, since the user's day may begin at another time. */
    public static Instant instantOrDate(ConfabCommand program, String text) {
        if (!isDate(text)) {
            return instant(text);
        }
        try {
            Instant midnight =
                    LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
            program.complain("the date " + text + " is read as " + midnight + ", which is 00:00 UTC");
            return midnight;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("a date must be a year, month and day as in 2026-12-24, was " + text, e);
        }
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
