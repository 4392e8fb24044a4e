package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import java.util.List;

/**
 * Offers entries to the log, keeps those that came before their turn, and hands to {@link ForwardQueue} what the log has verified:
 * an entry that does not follow is not passed on by anybody. Confined to the node loop.
 */
record EntryReceiver(EntryLog log, PeerHeads heads, EarlyEntries early, ForwardQueue forwardQueue) {

    /** How far the log has come. */
    Head head() {
        return log.head();
    }

    /** Replaces the log by the snapshot, where that is sound and ahead. */
    boolean install(EntrySnapshot snapshot) {
        return log.install(snapshot);
    }

    /** Takes in an entry that is to be brought on that way. */
    EntryLog.Result take(PeerId from, ForwardScope forwardScope, Entry entry) {
        EntryLog.Result result = log.offer(entry);
        if (result == EntryLog.Result.CLASH) {
            heads.clashed(from, entry.head(), log.head());
        } else if (result == EntryLog.Result.GAP) {
            if (entry.head().epoch().equals(log.head().epoch())) {
                early.add(new EarlyEntries.Early(from, forwardScope, entry), log.head());
            }
        } else if (result == EntryLog.Result.APPLIED || has(entry)) {
            forwardQueue.add(forwardScope, entry);
        }
        return result;
    }

    /** See {@link EntryLog#isContinuedBy}. */
    boolean isContinuedBy(List<Entry> entries) {
        return log.isContinuedBy(entries);
    }

    /** Forwards the log's entries after one revision and up to another, if it still has them. */
    void forwardOwn(ForwardScope forwardScope, long after, long upTo) {
        log.after(after, forwardQueue.bytesMax()).orElse(List.of()).stream()
                .takeWhile(entry -> entry.revision() <= upTo)
                .forEach(entry -> forwardQueue.add(forwardScope, entry));
    }

    /** Takes in what waits and can be applied now. */
    void drain() {
        for (EarlyEntries.Early next = early.next(log.head()); next != null; next = early.next(log.head())) {
            take(next.from(), next.forwardScope(), next.entry());
        }
    }

    /**
     * How far entries that were pulled are to be brought on: no further, since whoever else misses them pulls as well; but
     * where pushed ones wait behind a small hole, those who get these would find the same hole.
     */
    ForwardScope wayOfPulled() {
        EarlyEntries.Early first = early.first();
        boolean isHole =
                first != null && Distance.isNear(log.head(), first.entry().head());
        return isHole ? first.forwardScope() : ForwardScope.ENDS;
    }

    /** A known revision is vouched for only if it is this very entry. */
    boolean has(Entry entry) {
        Head head = entry.head();
        return head.equals(log.head())
                || head.epoch().equals(log.head().epoch())
                        && head.revision() > 0
                        && log.after(head.revision() - 1, entry.bytes().length)
                                .filter(ours ->
                                        !ours.isEmpty() && ours.get(0).head().equals(head))
                                .isPresent();
    }
}
