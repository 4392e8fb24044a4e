package dev.confab.internal.history;

import dev.confab.internal.disk.FormatVersion;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.replica.DurableFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.zip.CRC32;

/**
 * A file of consecutive commits: a header, then records, each with its length and its checksum in front. The header: a magic
 * word, the format's version, the revision before the first record and its time, a checksum. Confined to who writes.
 */
final class SegmentFile {

    static final String SUFFIX = ".history";
    static final int RECORD_HEADER_BYTES = 2 * Integer.BYTES;

    private static final byte[] MAGIC = "confab-h".getBytes(StandardCharsets.US_ASCII);
    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = MAGIC.length + 2 * Integer.BYTES + 2 * Long.BYTES;

    /** How many bytes of small records are gathered for one system call. */
    private static final int WRITE_BYTES = 1 << 15;

    private final Path path;
    private final long base;
    private final long baseMillis;
    private int length = HEADER_BYTES;
    private int records;

    private SegmentFile(Path path, long base, long baseMillis) {
        this.path = path;
        this.base = base;
        this.baseMillis = baseMillis;
    }

    /** Makes one of those records in that directory, whole or not at all. */
    static SegmentFile create(Path directory, long base, long baseMillis, List<RecordLocation.Kept> bodies)
            throws IOException {
        SegmentFile segment = new SegmentFile(path(directory, base), base, baseMillis);
        segment.length = segment.lengthWith(bodies);
        segment.records = bodies.size();
        DurableFile.replace(segment.path, out -> {
            out.write(header(base, baseMillis).array());
            write(bodies, out);
        });
        return segment;
    }

    /** Where those lie of which it was made. */
    List<RecordLocation.Filed> places(List<RecordLocation.Kept> bodies) {
        return places(HEADER_BYTES, bodies);
    }

    private List<RecordLocation.Filed> places(int start, List<RecordLocation.Kept> bodies) {
        List<RecordLocation.Filed> places = new ArrayList<>(bodies.size());
        int offset = start;
        for (RecordLocation.Kept body : bodies) {
            offset += RECORD_HEADER_BYTES;
            places.add(new RecordLocation.Filed(path, offset, body.length()));
            offset += body.length();
        }
        return places;
    }

    private int lengthWith(List<RecordLocation.Kept> bodies) {
        return bodies.stream()
                .mapToInt(body -> RECORD_HEADER_BYTES + body.length())
                .reduce(length, Math::addExact);
    }

    private static Path path(Path directory, long base) {
        String digits = Long.toString(base); // String.format would load the formatter at the start
        return directory.resolve("0".repeat(20 - digits.length()) + digits + SUFFIX);
    }

    /** The revision before the first record of that file, by its name. */
    static long base(Path path) {
        String name = path.getFileName().toString();
        try {
            return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
        } catch (NumberFormatException e) {
            throw new MalformedException(path + " is not named like a file of a history", e);
        }
    }

    private static ByteBuffer header(long base, long baseMillis) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                .put(MAGIC)
                .putInt(FORMAT)
                .putLong(base)
                .putLong(baseMillis);
        return header.putInt(checksum(header.array(), 0, header.position())).flip();
    }

    /** Throws {@link dev.confab.internal.disk.NewerFormatException} where a later release wrote that file. */
    static void requireKnownFormat(Path path) throws IOException {
        FormatVersion.require(path, MAGIC, FORMAT);
    }

    /**
     * Reads a file as far as it is whole.
     *
     * @param each told of the bytes of each whole record, and of where they begin
     * @throws MalformedException where not even its header is
     */
    static SegmentFile read(Path path, ObjIntConsumer<byte[]> each) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length < HEADER_BYTES) {
            throw new MalformedException("it has only " + bytes.length + " bytes");
        }
        in.position(MAGIC.length + Integer.BYTES);
        SegmentFile segment = new SegmentFile(path, in.getLong(), in.getLong());
        if (!header(segment.base, segment.baseMillis).equals(ByteBuffer.wrap(bytes, 0, HEADER_BYTES))) {
            throw new MalformedException("its header is not that of a history of format " + FORMAT);
        }
        segment.scan(bytes, each);
        return segment;
    }

    private void scan(byte[] bytes, ObjIntConsumer<byte[]> each) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (bytes.length - length >= RECORD_HEADER_BYTES) {
            int bodyLength = in.getInt(length);
            int from = length + RECORD_HEADER_BYTES;
            if (bodyLength < 0
                    || bodyLength > bytes.length - from
                    || in.getInt(length + Integer.BYTES) != checksum(bytes, from, bodyLength)) {
                return;
            }
            byte[] body = Arrays.copyOfRange(bytes, from, from + bodyLength);
            if (CommitRecord.head(body).revision() != last() + 1) {
                return;
            }
            each.accept(body, from);
            records++;
            length = from + bodyLength;
        }
    }

    /** Adds records behind the last one; cuts off what a write that failed has left there. Where this one fails nothing is added. */
    List<RecordLocation.Filed> append(List<RecordLocation.Kept> bodies) throws IOException {
        int end = lengthWith(bodies);
        List<RecordLocation.Filed> places = places(length, bodies);
        try (FileChannel out = FileChannel.open(path, StandardOpenOption.WRITE)) {
            out.truncate(length).position(length);
            write(bodies, new BufferedOutputStream(Channels.newOutputStream(out), WRITE_BYTES));
            out.force(false);
        }
        length = end;
        records += places.size();
        return places;
    }

    static void write(List<RecordLocation.Kept> bodies, OutputStream out) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(RECORD_HEADER_BYTES);
        for (RecordLocation.Kept body : bodies) {
            header.clear().putInt(body.length()).putInt(checksum(body.bytes(), 0, body.length()));
            out.write(header.array());
            out.write(body.bytes());
        }
        out.flush();
    }

    /** Cuts off all records from the one whose body begins there. */
    void cut(int offset, int recordsLeft) throws IOException {
        length = offset - RECORD_HEADER_BYTES;
        records = recordsLeft;
        cutToLength();
    }

    /** Cuts off what is not whole. */
    void cutToLength() throws IOException {
        try (FileChannel out = FileChannel.open(path, StandardOpenOption.WRITE)) {
            out.truncate(length).force(true);
        }
    }

    boolean isWhole() throws IOException {
        return Files.size(path) == length;
    }

    Path path() {
        return path;
    }

    /** The revision before its first record. */
    long base() {
        return base;
    }

    long baseMillis() {
        return baseMillis;
    }

    /** The revision of its last record. */
    long last() {
        return base + records;
    }

    int length() {
        return length;
    }

    /** The bytes of a body, with their checksum compared. */
    static byte[] body(FileChannel in, RecordLocation.Filed filed) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + filed.length());
        fill(bytes, in, filed.offset() - Integer.BYTES, filed);
        byte[] body = Arrays.copyOfRange(bytes.array(), Integer.BYTES, bytes.capacity());
        requireChecksum(bytes.getInt(0), checksum(body, 0, body.length), filed);
        return body;
    }

    /** Checks a record's checksum without holding the record in memory. */
    static void verify(FileChannel in, RecordLocation.Filed filed) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(1 << 16);
        fill(piece.limit(Integer.BYTES), in, filed.offset() - Integer.BYTES, filed);
        int expected = piece.getInt(0);
        CRC32 crc = new CRC32();
        for (int done = 0; done < filed.length(); done += piece.limit()) {
            piece.clear().limit(Math.min(piece.capacity(), filed.length() - done));
            fill(piece, in, (long) filed.offset() + done, filed);
            crc.update(piece.flip());
        }
        requireChecksum(expected, (int) crc.getValue(), filed);
    }

    private static void fill(ByteBuffer bytes, FileChannel in, long position, RecordLocation.Filed filed)
            throws IOException {
        while (bytes.hasRemaining()) {
            if (in.read(bytes, position + bytes.position()) < 0) {
                throw new IOException(filed.file() + " ends within a record; the history on this disk is damaged");
            }
        }
    }

    private static void requireChecksum(int expected, int found, RecordLocation.Filed filed) throws IOException {
        if (expected != found) {
            throw new IOException(filed.file() + " has a damaged record at " + filed.offset()
                    + "; check that disk, ask another node");
        }
    }

    static int checksum(byte[] bytes, int from, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
