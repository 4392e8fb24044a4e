package dev.confab.nativetest.voter;

import dev.confab.internal.raft.storage.RaftSerializers;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shows how Kryo writes the classes of the Raft engine. It would silently leave out a field that the image does not list. */
final class EngineBytes {

    /** The lower ids are those of collections. */
    private static final int FIRST_ID = 200;

    private static final int LAST_ID = 399;
    private static final int BLANK_BYTES = 64;

    private EngineBytes() {}

    /** Reads an instance of each registered class from zeros, and writes it again. Each field takes at least one byte. */
    static String ofBlankInstances() {
        return IntStream.rangeClosed(FIRST_ID, LAST_ID)
                .mapToObj(EngineBytes::rewrite)
                .collect(Collectors.joining(" "));
    }

    /** Returns a dash for an id without a class. */
    private static String rewrite(int id) {
        try {
            Object instance = RaftSerializers.PROTOCOL.decode(blank(id));
            return HexFormat.of().formatHex(RaftSerializers.PROTOCOL.encode(instance));
        } catch (RuntimeException e) {
            return "-";
        }
    }

    /** Kryo begins with the registration's id plus 2 as a varint, and 1 for "not null". */
    private static byte[] blank(int id) {
        return Arrays.copyOf(new byte[] {(byte) ((id + 2) | 0x80), (byte) ((id + 2) >> 7), 1}, BLANK_BYTES);
    }
}
