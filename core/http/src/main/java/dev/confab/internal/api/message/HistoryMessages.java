package dev.confab.internal.api.message;

import dev.confab.history.AuditChange;
import dev.confab.history.ExpiryChange;
import dev.confab.history.KeyMove;
import dev.confab.internal.json.Json;
import dev.confab.rollout.RolloutPhase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What has changed. */
public interface HistoryMessages {

    /** Whether that change pauses a running rollout. */
    static boolean isPause(AuditChange change) {
        return change.what().equals("rollout")
                && change.before().orElse("").startsWith(RolloutPhase.RUNNING.toString())
                && change.after().orElse("").startsWith(RolloutPhase.PAUSED.toString());
    }

    record ChangeView(String key, Optional<String> before, Optional<String> after, Optional<Long> version) {

        public ChangeView(String key, Optional<String> before, Optional<String> after) {
            this(key, before, after, Optional.empty());
        }
    }

    record DifferenceView(
            String namespace,
            String from,
            String to,
            @Json.Flag boolean sealed,
            List<ChangeView> changes,
            List<KeyMove> moves,
            List<ExpiryChange> expiries) {
        public boolean isEmpty() {
            return changes.isEmpty() && moves.isEmpty() && expiries.isEmpty();
        }

        public DifferenceView with(String newFrom, String newTo, List<ChangeView> newChanges) {
            return new DifferenceView(namespace, newFrom, newTo, sealed, newChanges, moves, expiries);
        }
    }

    /** A page of the history of one namespace, or of all. */
    interface Page<C extends Dated> {
        List<C> commits();

        List<Hole> holes();

        /** On the last page. */
        Optional<Beginning> begins();

        Optional<Long> next();
    }

    /** The place of a commit in the history. */
    interface Dated {
        long revision();

        Instant time();

        String author();
    }

    /** The commit with which the unbroken history begins. */
    record Beginning(long revision, Optional<Instant> time) {
        /** No older commit was dropped. */
        public static final Beginning FOUNDING = new Beginning(1, Optional.empty());
    }

    record CommitPage(
            @Json.Flag boolean sealed,
            List<CommitView> commits,
            List<Hole> holes,
            Optional<Beginning> begins,
            Optional<Long> next)
            implements Page<CommitView> {}

    /** The first and the last of some commits that the node lacks, although it has older ones. */
    record Hole(long from, long to) {}

    record CommitView(
            long revision,
            Instant time,
            String author,
            String node,
            String reason,
            Optional<Long> rollbackTo,
            Optional<Long> rolledBackBy,
            List<ChangeView> changes,
            List<KeyMove> moves,
            List<ExpiryChange> expiries,
            List<String> droppedKeys,
            List<String> brokenRules)
            implements Dated {}

    /** With {@code more} if older commits were not looked at. */
    record SharedCommits(
            List<SharedCommit> commits, @Json.Flag boolean more) {}

    /** The other namespaces of a commit: the names of those that the caller may read, and the number of the rest. */
    record SharedCommit(long revision, List<String> namespaces, long unreadable) {}

    /** With {@code newestDropped} if the node has dropped commits of busy namespaces between those of this page. */
    record AuditView(
            List<AuditedCommit> commits,
            List<Hole> holes,
            Optional<Long> newestDropped,
            Optional<Beginning> begins,
            Optional<Long> next)
            implements Page<AuditedCommit> {}

    /** With {@code cannotUndo} if it also changed namespaces that the caller may not read, or the values from before it are gone. */
    record AuditedCommit(
            long revision,
            Instant time,
            String author,
            String node,
            String reason,
            List<AuditChange> changes,
            Map<String, List<KeyMove>> movesByNamespace,
            @Json.Flag boolean cannotUndo)
            implements Dated {}

    record SchedulePage(List<ScheduleCommit> commits, Optional<Long> next) {}

    record ScheduleCommit(long revision, Instant time, String author, String reason, List<PastSchedule> schedules) {}

    /** What a commit did to a schedule, with the author and the reason of that schedule. */
    record PastSchedule(
            String id, String event, Instant due, String author, String reason, List<ScheduledChange> changes) {}

    /** Without {@code after} if it removes the key. */
    record ScheduledChange(String namespace, String key, Optional<String> after) {}

    record EventPage(String position, @Json.Flag boolean sealed, List<EventView> events) {}

    /** A commit with its changes, or the complete state with its values. */
    record EventView(
            String kind,
            long revision,
            Instant time,
            Optional<String> author,
            Optional<String> reason,
            Optional<List<ChangeView>> changes,
            Optional<Map<String, String>> values) {}

    record LabelsView(String namespace, Map<String, Long> labels) {}
}
