package dev.confab.gossip.transport;

import dev.confab.internal.gossip.transport.ClusterSecretAccess;
import dev.confab.internal.gossip.transport.Hkdf;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * What all nodes of a cluster know and nobody else does: the keys of its datagrams are derived from it. 16 to 1,024 bytes,
 * drawn at random and not a password: whoever holds one datagram can try passwords at leisure. It does not show itself.
 * Immutable.
 */
public final class ClusterSecret {

    /** How many bytes it must have: fewer could be guessed. */
    public static final int BYTES_MIN = 16;

    /** How many bytes it may have. */
    public static final int BYTES_MAX = 1_024;

    static {
        ClusterSecretAccess.SECRET.register(ClusterSecret::derive);
    }

    private final byte[] bytes;

    private ClusterSecret(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Takes the bytes of a secret.
     *
     * @throws IllegalArgumentException where they are too few or too many
     */
    public static ClusterSecret of(byte[] bytes) {
        return of(bytes, "the cluster's secret");
    }

    /**
     * Reads the secret from a file, all of it but the white space at its end, which editors leave there. Make one with {@code
     * openssl rand -hex 32}.
     *
     * @throws IllegalArgumentException where the file holds too few bytes or too many
     * @throws UncheckedIOException where it cannot be read
     */
    public static ClusterSecret fromFile(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(2 * BYTES_MAX + 1);
            if (bytes.length > 2 * BYTES_MAX) {
                long length = Math.max(bytes.length, Files.size(file)); // a pipe has no size
                throw new IllegalArgumentException(expected("the cluster's secret in " + file, length));
            }
            String text = new String(bytes, StandardCharsets.ISO_8859_1).stripTrailing();
            return of(text.getBytes(StandardCharsets.ISO_8859_1), "the cluster's secret in " + file);
        } catch (IOException e) {
            throw new UncheckedIOException("the file of the cluster's secret must be readable, was " + file, e);
        }
    }

    private static ClusterSecret of(byte[] bytes, String what) {
        if (bytes.length < BYTES_MIN || bytes.length > BYTES_MAX) {
            throw new IllegalArgumentException(expected(what, bytes.length));
        }
        return new ClusterSecret(bytes.clone());
    }

    private static String expected(String what, long length) {
        return what + " must have " + BYTES_MIN + " to " + BYTES_MAX + " bytes, has " + length
                + "; make one with: openssl rand -hex 32";
    }

    private byte[] derive(byte[] salt, String purpose, int length) {
        return Hkdf.derive(bytes, salt, purpose.getBytes(StandardCharsets.UTF_8), length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterSecret secret && Arrays.equals(bytes, secret.bytes);
    }

    @Override
    public int hashCode() {
        return ClusterSecret.class.hashCode(); // a hash of the bytes would tell something of them
    }

    @Override
    public String toString() {
        return "ClusterSecret[hidden]";
    }
}
