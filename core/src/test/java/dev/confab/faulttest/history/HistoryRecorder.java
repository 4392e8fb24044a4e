package dev.confab.faulttest.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects what children tell during one round. Thread-safe. */
public final class HistoryRecorder {

    private final Map<Long, Write> writes = new LinkedHashMap<>();
    private final List<Read> reads = new ArrayList<>();
    private final List<SettingRead> settingReads = new ArrayList<>();
    private final Map<Long, SubscriptionRecord> subscriptions = new LinkedHashMap<>();
    private final Set<Long> closed = new HashSet<>();
    private final List<Notification> heard = new ArrayList<>();
    private final List<LeaderClaim> claims = new ArrayList<>();
    private final List<Boolean> wishes = new ArrayList<>();
    private final List<String> surprises = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    public synchronized void accept(NodeRun life, String line) {
        lines.add(life.node() + "#" + life.number() + "\t" + line);
        String[] fields = line.split("\t");
        switch (fields[0]) {
            case HistoryCodec.INVOKED -> {
                Write write = HistoryCodec.invoked(life, fields);
                writes.put(write.id(), write);
            }
            case HistoryCodec.RETURNED ->
                writes.computeIfPresent(
                        Long.parseLong(fields[1]),
                        (id, write) -> write.told(HistoryCodec.result(fields), Long.parseLong(fields[2])));
            case HistoryCodec.READ -> reads.add(HistoryCodec.read(life, fields));
            case HistoryCodec.SETTING_READ -> settingReads.add(HistoryCodec.settingRead(life, fields));
            case HistoryCodec.SUBSCRIBED -> {
                SubscriptionRecord subscription = HistoryCodec.subscribed(life, fields);
                subscriptions.put(subscription.id(), subscription);
            }
            case HistoryCodec.CLOSED -> closed.add(Long.parseLong(fields[1]));
            case HistoryCodec.HEARD -> heard.add(HistoryCodec.heard(fields));
            case HistoryCodec.CLAIM -> claims.add(new LeaderClaim(Long.parseLong(fields[1]), life.node()));
            case HistoryCodec.WISHED -> wishes.add(fields[3].equals(HistoryCodec.GRANTED));
            default -> surprises.add(life + " " + line);
        }
    }

    /** The last revision that the node was told of the namespace in any of its lives, or 0. */
    public synchronized long toldTo(String node, String namespace) {
        return heard.stream()
                .filter(event -> subscriptions.containsKey(event.subscription()))
                .filter(event -> subscriptions
                                .get(event.subscription())
                                .namespace()
                                .equals(namespace)
                        && subscriptions.get(event.subscription()).life().node().equals(node))
                .mapToLong(Notification::revision)
                .max()
                .orElse(0);
    }

    public synchronized long operations() {
        return writes.size() + reads.size();
    }

    public synchronized long acknowledged() {
        return writes.values().stream()
                .filter(write -> write.committed().isPresent())
                .count();
    }

    /** How many wishes for a seat were answered. */
    public synchronized long wishes() {
        return wishes.size();
    }

    public synchronized long granted() {
        return wishes.stream().filter(isGranted -> isGranted).count();
    }

    public synchronized List<String> surprises() {
        return List.copyOf(surprises);
    }

    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    /**
     * Returns the history.
     *
     * @param last the last revision of the log
     * @param group what was said of it in the end
     * @param living those whose subscriptions must have heard everything
     * @param through up to this revision
     */
    public synchronized History history(
            PreviousRounds before,
            long last,
            List<LogEntry> log,
            List<ReplicaDigest> copies,
            Set<NodeRun> living,
            long through,
            GroupView group) {
        List<SubscriptionRecord> ended = subscriptions.values().stream()
                .map(each -> living.contains(each.life()) && !closed.contains(each.id())
                        ? each.mustHearThrough(through)
                        : each)
                .toList();
        List<Write> all = new ArrayList<>(before.open());
        all.addAll(writes.values());
        return new History(before, last, log, Set.of(), all, reads, settingReads, ended, heard, claims, copies, group);
    }
}
