package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import java.util.List;

/**
 * What nodes tell each other about the log. Byte arrays are not copied; nobody writes to them. Immutable by agreement.
 */
public sealed interface BroadcastMessage {

    /** A message that carries consecutive entries. */
    sealed interface WithEntries extends BroadcastMessage {

        List<Entry> entries();

        /** The size of all entries. */
        default long bytes() {
            return entries().stream().mapToLong(entry -> entry.bytes().length).sum();
        }

        /** The head of the last entry; there must be one. */
        default Head lastHead() {
            return entries().get(entries().size() - 1).head();
        }
    }

    /** The answer to a {@link Pull} or a {@link PullChunk}. */
    sealed interface Answer extends BroadcastMessage {

        /** The number of the request. */
        long request();
    }

    /** Entries with a voter's signature of their last head. Sent only to peers that ask for signatures. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Signed(WithEntries message, byte[] signature) implements BroadcastMessage {

        public Signed {
            if (message.entries().isEmpty()) {
                throw new IllegalArgumentException("a signed message must have an entry, had none");
            }
        }
    }

    /**
     * New entries in their order, sent without being asked for: those that were committed together travel together.
     *
     * @param forwardScope how far the receiver is to bring them on; who is to confirms with {@link News}
     */
    record Push(ForwardScope forwardScope, List<Entry> entries) implements WithEntries {

        public Push {
            entries = List.copyOf(entries);
        }

        /** Returns a push that its receiver brings on to nobody. */
        public static Push toNobodyElse(List<Entry> entries) {
            return new Push(ForwardScope.ENDS, entries);
        }
    }

    /** "I have come this far." Tells who may have missed something, and confirms a {@link Push}. */
    record News(Head head) implements BroadcastMessage {}

    /**
     * "I have come this far, what follows?" Answered by a {@link Range}, a {@link SnapshotOffer} or a {@link Later}.
     *
     * @param request comes back in the answer
     * @param bytesMax how much one answer may hold, beyond its first entry
     */
    record Pull(long request, Head have, int bytesMax) implements BroadcastMessage {}

    /**
     * Consecutive entries that follow the head which a {@link Pull} named; none where the sender has none.
     *
     * @param head how far the sender has come
     */
    record Range(long request, Head head, List<Entry> entries) implements WithEntries, Answer {

        /** How many entries travel in one message, of this kind or of {@link Push}. */
        public static final int ENTRIES_MAX = 4_096;

        public Range {
            entries = List.copyOf(entries);
        }
    }

    /** "I have done my part for now: ask another, or me later." Answers a {@link Pull} or a {@link PullChunk}. */
    record Later(long request) implements Answer {}

    /**
     * "You are too far behind for entries; here is what I can send in chunks." Answers a {@link Pull}, and a {@link
     * PullChunk} for a snapshot that is no longer kept.
     */
    record SnapshotOffer(long request, SnapshotId label) implements Answer {}

    /**
     * "I have come this far and am loading that snapshot, send me that chunk"; chunks count from 0. Answered by a {@link
     * Chunk}, a {@link SnapshotOffer} or a {@link Later}.
     */
    record PullChunk(long request, Head have, SnapshotId label, int index) implements BroadcastMessage {}

    /**
     * A chunk of a snapshot.
     *
     * @param crc the CRC32C of the bytes
     */
    record Chunk(long request, int index, int crc, byte[] bytes) implements Answer {}
}
