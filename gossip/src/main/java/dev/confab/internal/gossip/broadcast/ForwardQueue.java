package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import java.util.ArrayList;
import java.util.List;

/**
 * Verified entries that are to be brought on, each once, in their order: those with one way travel together, up to a message's
 * size. Confined to the node loop.
 */
final class ForwardQueue {

    /** Entries with the same forward scope. */
    record Batch(ForwardScope forwardScope, List<Entry> entries) {

        Head lastHead() {
            return entries.get(entries.size() - 1).head();
        }
    }

    private final int bytesMax;
    private final List<Batch> batches = new ArrayList<>();
    private Head broughtOn;
    private long lastBytes;

    /** @param head what is up to there has been brought on in an earlier life, or is not news any more */
    ForwardQueue(BroadcastOptions options, Head head) {
        this.bytesMax = options.rangeBytesMax();
        this.broughtOn = head;
    }

    /** Adds the entry, unless it was brought on already or goes no further. */
    void add(ForwardScope forwardScope, Entry entry) {
        if (forwardScope.hasEnded() || !forwardScope.isBeginning() && !broughtOn.isBehind(entry.head())) {
            return;
        }
        broughtOn = entry.head();
        Batch batch = batches.isEmpty() ? null : batches.get(batches.size() - 1);
        lastBytes += entry.bytes().length;
        boolean isOneWay = batch != null && batch.forwardScope().equals(forwardScope);
        boolean hasRoom =
                lastBytes <= bytesMax && batch != null && batch.entries().size() < BroadcastMessage.Range.ENTRIES_MAX;
        if (!isOneWay || !hasRoom) {
            batch = new Batch(forwardScope, new ArrayList<>(1)); // with room, so that no Error leaves it empty
            batches.add(batch);
            lastBytes = entry.bytes().length;
        }
        batch.entries().add(entry);
    }

    /** How many bytes of entries travel in one batch. */
    int bytesMax() {
        return bytesMax;
    }

    /** How many batches wait. */
    int size() {
        return batches.size();
    }

    /** Removes the oldest batch; there must be one. */
    Batch remove() {
        return batches.remove(0);
    }
}
