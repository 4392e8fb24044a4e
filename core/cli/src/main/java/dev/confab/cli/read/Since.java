package dev.confab.cli.read;

import dev.confab.cli.PastMoment;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.HistoryMessages.Beginning;
import dev.confab.internal.api.message.HistoryMessages.Dated;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The commits after a revision, and from a time on. Immutable. */
record Since(long revision, Instant time) {

    static final Since EVER = new Since(0, Instant.MIN);

    /** Takes a {@link PastMoment}; a label is one of that namespace. */
    static Since of(ClusterClient cluster, @Nullable String namespace, String moment) {
        if (namespace == null && PastMoment.isLabel(moment)) {
            throw new IllegalArgumentException(
                    "--since must be " + PastMoment.SYNTAX + ", was " + moment + "; a label needs its NAMESPACE");
        }
        String fixed = namespace == null ? PastMoment.fixed(moment) : PastMoment.resolved(cluster, namespace, moment);
        return fixed.matches("\\d+")
                ? new Since(Long.parseLong(fixed), Instant.MIN)
                : new Since(0, PastMoment.instant(fixed));
    }

    boolean includes(Dated commit) {
        return commit.revision() > revision && !commit.time().isBefore(time);
    }

    /** Whether it may include commits before that one. */
    boolean reachesBefore(Beginning first) {
        return first.revision() - 1 > revision
                && first.time().filter(time::isAfter).isEmpty();
    }
}
