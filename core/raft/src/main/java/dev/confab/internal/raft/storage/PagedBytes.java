package dev.confab.internal.raft.storage;

import io.atomix.storage.buffer.AbstractBytes;
import io.atomix.storage.buffer.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Bytes in memory that grow by a page at a time. The engine's own array is copied into one of twice the length whenever it is full: a
 * snapshot takes up to three times its size. Not thread-safe while it is written.
 */
final class PagedBytes extends AbstractBytes {

    static final int PAGE_BYTES = 1 << 16;

    private final List<byte[]> pages = new ArrayList<>();
    private int size;

    /** The first so many bytes, page by page. */
    List<ByteBuffer> pages(int length) {
        List<ByteBuffer> all = new ArrayList<>();
        for (int from = 0; from < length; from += PAGE_BYTES) {
            all.add(ByteBuffer.wrap(pageAt(from), 0, Math.min(PAGE_BYTES, length - from)));
        }
        return all;
    }

    /** Pages are made when something is written there. */
    private byte[] pageAt(int offset) {
        while (pages.size() <= offset / PAGE_BYTES) {
            pages.add(new byte[PAGE_BYTES]);
        }
        return pages.get(offset / PAGE_BYTES);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Bytes resize(int newSize) {
        size = newSize;
        return this;
    }

    @Override
    public Bytes read(int offset, byte[] into, int from, int length) {
        checkRead(offset, length);
        for (int done = 0; done < length; ) {
            int at = (offset + done) % PAGE_BYTES;
            int count = Math.min(length - done, PAGE_BYTES - at);
            System.arraycopy(pageAt(offset + done), at, into, from + done, count);
            done += count;
        }
        return this;
    }

    @Override
    public Bytes write(int offset, byte[] source, int from, int length) {
        checkWrite(offset, length);
        for (int done = 0; done < length; ) {
            int at = (offset + done) % PAGE_BYTES;
            int count = Math.min(length - done, PAGE_BYTES - at);
            System.arraycopy(source, from + done, pageAt(offset + done), at, count);
            done += count;
        }
        return this;
    }

    @Override
    public Bytes read(int offset, Bytes into, int from, int length) {
        byte[] bytes = new byte[length];
        read(offset, bytes, 0, length);
        into.write(from, bytes, 0, length);
        return this;
    }

    @Override
    public Bytes write(int offset, Bytes source, int from, int length) {
        byte[] bytes = new byte[length];
        source.read(from, bytes, 0, length);
        return write(offset, bytes, 0, length);
    }

    private ByteBuffer number(int offset, int length) {
        byte[] bytes = new byte[length];
        read(offset, bytes, 0, length);
        return ByteBuffer.wrap(bytes);
    }

    private Bytes write(int offset, ByteBuffer number) {
        return write(offset, number.array(), 0, number.capacity());
    }

    @Override
    public int readByte(int offset) {
        return number(offset, Byte.BYTES).get();
    }

    @Override
    public char readChar(int offset) {
        return number(offset, Character.BYTES).getChar();
    }

    @Override
    public short readShort(int offset) {
        return number(offset, Short.BYTES).getShort();
    }

    @Override
    public int readInt(int offset) {
        return number(offset, Integer.BYTES).getInt();
    }

    @Override
    public long readLong(int offset) {
        return number(offset, Long.BYTES).getLong();
    }

    @Override
    public float readFloat(int offset) {
        return number(offset, Float.BYTES).getFloat();
    }

    @Override
    public double readDouble(int offset) {
        return number(offset, Double.BYTES).getDouble();
    }

    @Override
    public Bytes writeByte(int offset, int value) {
        return write(offset, ByteBuffer.allocate(Byte.BYTES).put((byte) value));
    }

    @Override
    public Bytes writeChar(int offset, char value) {
        return write(offset, ByteBuffer.allocate(Character.BYTES).putChar(value));
    }

    @Override
    public Bytes writeShort(int offset, short value) {
        return write(offset, ByteBuffer.allocate(Short.BYTES).putShort(value));
    }

    @Override
    public Bytes writeInt(int offset, int value) {
        return write(offset, ByteBuffer.allocate(Integer.BYTES).putInt(value));
    }

    @Override
    public Bytes writeLong(int offset, long value) {
        return write(offset, ByteBuffer.allocate(Long.BYTES).putLong(value));
    }

    @Override
    public Bytes writeFloat(int offset, float value) {
        return write(offset, ByteBuffer.allocate(Float.BYTES).putFloat(value));
    }

    @Override
    public Bytes writeDouble(int offset, double value) {
        return write(offset, ByteBuffer.allocate(Double.BYTES).putDouble(value));
    }

    @Override
    public Bytes zero() {
        return zero(0, size);
    }

    @Override
    public Bytes zero(int offset) {
        return zero(offset, size - offset);
    }

    @Override
    public Bytes zero(int offset, int length) {
        return write(offset, new byte[length], 0, length);
    }

    /** A buffer is closed when its bytes are written; others may read them still. */
    @Override
    public void close() {}
}
