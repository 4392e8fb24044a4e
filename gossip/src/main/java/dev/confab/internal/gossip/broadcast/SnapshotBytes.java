package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Chain;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a snapshot, page by page: a heap that is half free may have no room for one array of that length. Written to as a
 * stream; immutable by agreement from then on. Not thread-safe while it is written.
 */
public final class SnapshotBytes extends OutputStream {

    private static final int PAGE_BYTES = 1 << 16;

    private final List<byte[]> pages = new ArrayList<>();
    private int length;

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
        int end = Math.addExact(length, count);
        while ((long) pages.size() * PAGE_BYTES < end) { // first, so that nothing is written if the heap runs out
            pages.add(new byte[PAGE_BYTES]);
        }
        for (int at = from; length < end; ) {
            int fitting = Math.min(end - length, PAGE_BYTES - length % PAGE_BYTES);
            System.arraycopy(bytes, at, pages.get(length / PAGE_BYTES), length % PAGE_BYTES, fitting);
            length += fitting;
            at += fitting;
        }
    }

    public int length() {
        return length;
    }

    /** Copies bytes from there on into the array, and returns how many: those up to the end of a page at most. */
    private int copy(int offset, byte[] into, int from, int count) {
        int fitting = Math.min(Math.min(count, length - offset), PAGE_BYTES - offset % PAGE_BYTES);
        System.arraycopy(pages.get(offset / PAGE_BYTES), offset % PAGE_BYTES, into, from, fitting);
        return fitting;
    }

    /** Returns a copy of so many bytes from there on. */
    public byte[] slice(int offset, int count) {
        byte[] slice = new byte[count];
        for (int done = 0; done < count; ) {
            done += copy(offset + done, slice, done, count - done);
        }
        return slice;
    }

    /** Returns a stream that begins at the first byte. */
    public InputStream read() {
        return new InputStream() {

            private int at;

            @Override
            public int read() {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int from, int count) {
                if (at == length) {
                    return -1;
                }
                int copied = copy(at, into, from, count);
                at += copied;
                return copied;
            }
        };
    }

    /** The SHA-256 of them. */
    Chain hash() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (int i = 0; i < pages.size(); i++) {
                digest.update(pages.get(i), 0, Math.min(PAGE_BYTES, length - i * PAGE_BYTES));
            }
            return Chain.of(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
