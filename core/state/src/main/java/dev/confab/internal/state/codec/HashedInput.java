package dev.confab.internal.state.codec;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;

/** The next bytes of a stream, hashed on the way. Fails with {@link UncheckedIOException}, for readers that would wrap another. */
final class HashedInput extends InputStream {

    private final InputStream in;
    private final MessageDigest digest = Sha256.digest();
    private long left;

    /** @param length how many bytes are read at most, and must be there */
    HashedInput(InputStream in, long length) {
        this.in = in;
        this.left = length;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) {
        if (left == 0) {
            return -1;
        }
        try {
            int count = in.read(bytes, from, (int) Math.min(left, length));
            if (count < 0) {
                throw new EOFException("it ends " + left + " bytes early");
            }
            digest.update(bytes, from, count);
            left -= count;
            return count;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The SHA-256 of what went through; called once. */
    byte[] hash() {
        return digest.digest();
    }
}
