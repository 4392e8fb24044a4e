package dev.confab.internal.gossip.wire;

import com.esotericsoftware.kryo.kryo5.io.Output;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the bytes that {@link WireReader} reads: variable-length counts, fixed-length numbers, length-prefixed UTF-8 and
 * byte strings. Grows in memory up to a limit. Built on the {@code Output} of Kryo 5; no {@code Kryo} object is made, for
 * that prints a warning on JDK 24 and later. Not thread-safe.
 */
public final class WireWriter {

    private static final int INITIAL_BYTES = 256;

    /** How far a writer from {@link #create} grows. */
    private static final int BYTES_MAX = Integer.MAX_VALUE - 8;

    /** What is on its way to a stream. */
    private static final int STREAM_BYTES = 1 << 16;

    /** The largest buffer that a thread keeps for its next writer. */
    static final int SPARE_BYTES_MAX = 1 << 16;

    /** Each buffer belongs either to one writer or to this field, so writers may be nested, abandoned or handed to another thread. */
    private static final ThreadLocal<byte @Nullable []> spare = new ThreadLocal<>();

    private static final byte[] NO_BYTES = {};

    private final Buffer output;

    private WireWriter(Buffer output) {
        this.output = output;
    }

    /** Returns a writer that grows as far as an array can. It reuses the buffer of the last writer that this thread finished. */
    public static WireWriter create() {
        byte[] buffer = spare.get();
        spare.set(null);
        return new WireWriter(new Buffer(buffer == null ? new byte[INITIAL_BYTES] : buffer, BYTES_MAX));
    }

    /**
     * Returns a writer that passes on what it has, in small pieces; {@link #flush} passes on the rest.
     *
     * @param stream may throw {@link java.io.UncheckedIOException}; the writer's methods then throw it, too
     */
    public static WireWriter to(OutputStream stream) {
        Buffer buffer = new Buffer(new byte[STREAM_BYTES], STREAM_BYTES);
        buffer.setOutputStream(stream);
        return new WireWriter(buffer);
    }

    /** Returns a writer into that array, which must be long enough. It needs no call to finish it. */
    public static WireWriter into(byte[] bytes) {
        return new WireWriter(new Buffer(bytes, bytes.length));
    }

    public WireWriter writeByte(int value) {
        output.writeByte(value);
        return this;
    }

    public WireWriter writeBoolean(boolean value) {
        output.writeByte(value ? 1 : 0);
        return this;
    }

    /** Writes a count or length, which must be {@code >= 0}, in 1 to 5 bytes. */
    public WireWriter writeCount(int value) {
        if (value < 0) {
            throw new IllegalArgumentException("a count must be >= 0, was " + value);
        }
        output.writeVarInt(value, true);
        return this;
    }

    /** Writes a number that is small and positive as a rule, in 1 to 9 bytes. */
    public WireWriter writeVarLong(long value) {
        output.writeVarLong(value, true);
        return this;
    }

    /** Writes 8 bytes, big-endian; Kryo's order is the reverse. */
    public WireWriter writeLong(long value) {
        output.writeLong(Long.reverseBytes(value));
        return this;
    }

    /** Writes 4 bytes, big-endian. */
    public WireWriter writeInt(int value) {
        output.writeInt(Integer.reverseBytes(value));
        return this;
    }

    /** Writes the length of the UTF-8 form, then the form itself. */
    public WireWriter writeString(String value) {
        if (!Utf8.isShortAscii(value)) {
            return writeBytes(value.getBytes(StandardCharsets.UTF_8));
        }
        writeCount(value.length());
        output.writeLowBytes(value);
        return this;
    }

    /** Writes the length of what {@code content} writes, then that: {@link #writeBytes} without an array. Only after {@link #create}. */
    public WireWriter writeSized(Consumer<WireWriter> content) {
        int start = size();
        content.accept(this);
        output.insertLength(start);
        return this;
    }

    /** Writes the length, then the bytes. */
    public WireWriter writeBytes(byte[] value) {
        writeCount(value.length);
        output.writeBytes(value);
        return this;
    }

    /** Writes the count, then each element, for {@link WireReader#readList}. */
    public <T> WireWriter writeList(Collection<T> elements, BiConsumer<WireWriter, T> element) {
        writeCount(elements.size());
        elements.forEach(each -> element.accept(this, each));
        return this;
    }

    /** Writes the bytes as they are, without their length. */
    public WireWriter writeRaw(byte[] value) {
        output.writeBytes(value);
        return this;
    }

    /** How many bytes were written. */
    public int size() {
        return output.position();
    }

    /** As {@link #size}, of what may be more than an array has room for. */
    public long total() {
        return output.total();
    }

    /** Returns a stream whose bytes come next; what is written there needs no length in front. */
    public OutputStream asStream() {
        return output;
    }

    /** Passes on what is left, where this writes to a stream. */
    public void flush() {
        output.flush();
    }

    /** Returns what was written, and finishes a writer from {@link #create}: any further use of it fails. */
    public byte[] toBytes() {
        byte[] bytes = output.toBytes();
        finish();
        return bytes;
    }

    /** Returns the hash of what was written, and finishes the writer like {@link #toBytes}. */
    public byte[] toHash(MessageDigest digest) {
        digest.reset(); // a shared one keeps its input if an earlier call ran out of memory
        digest.update(output.getBuffer(), 0, size());
        finish();
        return digest.digest();
    }

    private void finish() {
        byte[] buffer = output.getBuffer();
        if (buffer == NO_BYTES) {
            throw new IllegalStateException("this writer is finished");
        }
        if (output.getMaxCapacity() == BYTES_MAX && buffer.length <= SPARE_BYTES_MAX) {
            Arrays.fill(buffer, 0, size(), (byte) 0); // it may hold a token, and lives as long as the thread
            spare.set(buffer);
        }
        output.setBuffer(NO_BYTES);
    }

    private static final class Buffer extends Output {

        Buffer(byte[] bytes, int bytesMax) {
            super(bytes, bytesMax);
        }

        void writeLowBytes(String ascii) {
            int length = ascii.length();
            require(length);
            for (int i = 0; i < length; i++) {
                buffer[position + i] = (byte) ascii.charAt(i);
            }
            position += length;
        }

        void insertLength(int start) {
            int length = position - start;
            int shift = varIntLength(length, true);
            require(shift);
            System.arraycopy(buffer, start, buffer, start + shift, length);
            position = start;
            writeVarInt(length, true);
            position += length;
        }
    }
}
