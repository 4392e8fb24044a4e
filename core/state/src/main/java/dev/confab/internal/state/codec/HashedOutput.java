package dev.confab.internal.state.codec;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;

/** Passes bytes on and hashes them on the way. Fails with {@link UncheckedIOException}, for writers that would wrap another. */
final class HashedOutput extends OutputStream {

    private final OutputStream out;
    private final MessageDigest digest = Sha256.digest();

    HashedOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        digest.update(bytes, from, length);
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The SHA-256 of what went through; called once. */
    byte[] hash() {
        return digest.digest();
    }
}
