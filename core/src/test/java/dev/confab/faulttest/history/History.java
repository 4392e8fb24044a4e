package dev.confab.faulttest.history;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All that clients of a cluster saw in one round, and the log that came of it. Lists are in the order of arrival, which per
 * node and per subscription is the order in which things happened. Immutable.
 *
 * @param before what earlier rounds left; the log begins after its revision
 * @param last the last revision of the log, which holds every one in between
 * @param compactions the revisions of the log that are no write's: the cluster let go of what was
 * @param group what was said of it when all was over
 * @param writes those of the round, and those that earlier ones left open
 */
public record History(
        PreviousRounds before,
        long last,
        List<LogEntry> log,
        Set<Long> compactions,
        List<Write> writes,
        List<Read> reads,
        List<SettingRead> settingReads,
        List<SubscriptionRecord> subscriptions,
        List<Notification> heard,
        List<LeaderClaim> claims,
        List<ReplicaDigest> copies,
        GroupView group) {

    public History {
        log = List.copyOf(log);
        compactions = Set.copyOf(compactions);
        writes = List.copyOf(writes);
        reads = List.copyOf(reads);
        settingReads = List.copyOf(settingReads);
        subscriptions = List.copyOf(subscriptions);
        heard = List.copyOf(heard);
        claims = List.copyOf(claims);
        copies = List.copyOf(copies);
    }

    /** The revision before the first of the log. */
    public long base() {
        return before.revision();
    }

    public Map<Long, Write> writesById() {
        return writes.stream().collect(Collectors.toMap(Write::id, Function.identity(), (first, second) -> first));
    }

    /** Without all that anybody saw after {@link #last}: a restore or a recovery has named those revisions as lost. */
    public History withoutLostRevisions() {
        return withWrites(writes.stream()
                        .filter(write -> decidedAt(write) <= last)
                        .toList())
                .withReads(reads.stream().filter(read -> read.to() <= last).toList())
                .withSettingReads(
                        settingReads.stream().filter(read -> read.to() <= last).toList())
                .withHeard(
                        heard.stream().filter(event -> event.revision() <= last).toList());
    }

    private static long decidedAt(Write write) {
        return write.result() instanceof WriteResult.Conflict conflict
                ? conflict.revision()
                : write.committed().orElse(0);
    }

    public History withLog(List<LogEntry> newLog) {
        return new History(
                before,
                last,
                newLog,
                compactions,
                writes,
                reads,
                settingReads,
                subscriptions,
                heard,
                claims,
                copies,
                group);
    }

    public History withCompactions(Set<Long> newCompactions) {
        return new History(
                before,
                last,
                log,
                newCompactions,
                writes,
                reads,
                settingReads,
                subscriptions,
                heard,
                claims,
                copies,
                group);
    }

    public History withWrites(List<Write> newWrites) {
        return new History(
                before,
                last,
                log,
                compactions,
                newWrites,
                reads,
                settingReads,
                subscriptions,
                heard,
                claims,
                copies,
                group);
    }

    public History withReads(List<Read> newReads) {
        return new History(
                before,
                last,
                log,
                compactions,
                writes,
                newReads,
                settingReads,
                subscriptions,
                heard,
                claims,
                copies,
                group);
    }

    public History withSettingReads(List<SettingRead> newReads) {
        return new History(
                before, last, log, compactions, writes, reads, newReads, subscriptions, heard, claims, copies, group);
    }

    public History withSubscriptions(List<SubscriptionRecord> newSubscriptions) {
        return new History(
                before,
                last,
                log,
                compactions,
                writes,
                reads,
                settingReads,
                newSubscriptions,
                heard,
                claims,
                copies,
                group);
    }

    public History withHeard(List<Notification> newHeard) {
        return new History(
                before,
                last,
                log,
                compactions,
                writes,
                reads,
                settingReads,
                subscriptions,
                newHeard,
                claims,
                copies,
                group);
    }

    public History withClaims(List<LeaderClaim> newClaims) {
        return new History(
                before,
                last,
                log,
                compactions,
                writes,
                reads,
                settingReads,
                subscriptions,
                heard,
                newClaims,
                copies,
                group);
    }

    public History withCopies(List<ReplicaDigest> newCopies) {
        return new History(
                before,
                last,
                log,
                compactions,
                writes,
                reads,
                settingReads,
                subscriptions,
                heard,
                claims,
                newCopies,
                group);
    }

    public History withGroup(GroupView newGroup) {
        return new History(
                before,
                last,
                log,
                compactions,
                writes,
                reads,
                settingReads,
                subscriptions,
                heard,
                claims,
                copies,
                newGroup);
    }
}
