package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Signed;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.WithEntries;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** The voters' signatures of the latest heads, to be passed on. One signature proves all entries before it. Confined to the node loop. */
final class RecentSignatures {

    static final int SIGNATURES_MAX = 64;

    private final TreeMap<Head, byte[]> byHead = new TreeMap<>(Comparator.comparing(Head::epoch)
            .thenComparingLong(Head::revision)
            .thenComparing(head -> head.chain().bytes(), Arrays::compare));

    void add(Head head, byte[] signature) {
        byHead.put(head, signature);
        if (byHead.size() > SIGNATURES_MAX) {
            byHead.pollFirstEntry();
        }
    }

    boolean has(Head head) {
        return byHead.containsKey(head);
    }

    /** Returns the message with the signature of its last head, or as it is if there is none. */
    BroadcastMessage attachTo(WithEntries message) {
        byte[] signature = message.entries().isEmpty() ? null : byHead.get(message.lastHead());
        return signature == null ? message : new Signed(message, signature);
    }

    /** Returns the entries up to the last one that is signed; none if none is. */
    List<Entry> signedPart(List<Entry> entries) {
        int end = entries.size();
        while (end > 0 && !has(entries.get(end - 1).head())) {
            end--;
        }
        return entries.subList(0, end);
    }
}
