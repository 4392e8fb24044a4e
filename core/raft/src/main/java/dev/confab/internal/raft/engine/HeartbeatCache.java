package dev.confab.internal.raft.engine;

import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.utils.serializer.Serializer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The engine's serializer with a memory for heartbeats: while nobody writes, each says the same as the one before, as do their answers.
 * To encode and decode them anew is the greater part of what a silent voter would do. An append that goes to several followers is
 * encoded once as well. Thread-safe.
 */
final class HeartbeatCache {

    private static final int BYTES_MAX = 512;

    private final Serializer serializer;
    private volatile @Nullable Coded encoded;
    private volatile @Nullable Coded decoded;

    /** A message and its bytes, neither of which is ever changed. */
    private record Coded(Object message, byte[] bytes) {}

    HeartbeatCache(Serializer serializer) {
        this.serializer = serializer;
    }

    /** The caller must not change the bytes. */
    byte[] encode(Object message) {
        Coded last = encoded;
        if (!isComparable(message)) {
            return serializer.encode(message);
        }
        if (last == null || !message.equals(last.message())) {
            last = new Coded(message, serializer.encode(message));
            encoded = last;
        }
        return last.bytes();
    }

    @SuppressWarnings("unchecked") // as the serializer's own
    <T> T decode(byte[] bytes) {
        Coded last = decoded;
        if (last != null && Arrays.equals(bytes, last.bytes())) {
            return (T) last.message();
        }
        T message = serializer.decode(bytes);
        if (bytes.length <= BYTES_MAX && isHeartbeat(message)) {
            decoded = new Coded(message, bytes);
        }
        return message;
    }

    private static boolean isHeartbeat(Object message) {
        boolean hasEntries =
                message instanceof AppendRequest append && !append.entries().isEmpty();
        return isComparable(message) && !hasEntries;
    }

    /** Whether {@code equals} covers all that is encoded. Entries are compared by identity. */
    private static boolean isComparable(Object message) {
        return message instanceof AppendRequest append
                ? append.leader() != null
                : message instanceof AppendResponse answer && answer.status() == RaftResponse.Status.OK;
    }
}
