package dev.confab.internal.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.state.seal.SealedText;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Format 1 of a sealed value. The plaintext is UTF-8, then the byte 0x80, then zeros up to a multiple of 32 bytes. HPKE's {@code info} is
 * the namespace and the key in UTF-8, each after its length in four bytes, so a ciphertext opens only in its place. Thread-safe.
 */
public final class Envelope {

    /** Why the right key does not open a value. */
    public static final String DAMAGED =
            "it is damaged, or was sealed for another namespace or key; write the value again";

    private static final String LIBRARY = "org.bouncycastle:bcprov-jdk18on";
    private static final int BLOCK_BYTES = 32;
    private static final byte END = (byte) 0x80;
    private static final byte[] NO_AAD = {};
    private static final byte[] TRIAL_KEY = Arrays.copyOf(new byte[] {9}, 32); // the base point of X25519
    private static final Pattern LIKE_A_HEADER = Pattern.compile("[\\s\"']*\\{sealed:\\d+:");

    private static volatile boolean hasLibrary;

    private Envelope() {}

    /**
     * Returns the sealed text of a value, a different one each time.
     *
     * @throws IllegalStateException if the library is missing
     */
    public static String seal(byte[] publicKey, String namespace, String key, String plaintext) {
        requireLibrary();
        String keyId = SealedText.keyId(publicKey);
        try {
            return SealedText.of(keyId, Hpke.seal(publicKey, place(namespace, key), NO_AAD, padded(plaintext)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("nothing can be encrypted to the key " + keyId + "; seal to a new key", e);
        }
    }

    /** Returns the plaintext of a sealed text; empty if it is damaged, or was sealed for another key or place. */
    public static Optional<String> open(
            byte[] privateKey, byte[] publicKey, String namespace, String key, String sealed) {
        requireLibrary();
        try {
            return unpadded(
                    Hpke.open(privateKey, publicKey, place(namespace, key), NO_AAD, SealedText.ciphertextOf(sealed)));
        } catch (GeneralSecurityException | CharacterCodingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether the text begins like a sealed one, and no key could open it. Needs no library. */
    public static boolean isAlmostSealed(String text) {
        if (!SealedText.isSealed(text)) {
            return LIKE_A_HEADER.matcher(text).lookingAt();
        }
        try {
            int padded = SealedText.ciphertextOf(text).length - Hpke.OVERHEAD_BYTES;
            return padded <= 0 || padded % BLOCK_BYTES != 0;
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    /** The length of the sealed text of a plaintext of that many bytes. */
    public static long sealedBytes(long plaintextBytes) {
        long encrypted = Hpke.OVERHEAD_BYTES + (plaintextBytes / BLOCK_BYTES + 1) * BLOCK_BYTES;
        return SealedText.HEADER_CHARS + (encrypted + 2) / 3 * 4;
    }

    /** The largest plaintext whose sealed text has at most that many bytes. */
    public static long plaintextBytesMax(long valueBytesMax) {
        long padded = (valueBytesMax - SealedText.HEADER_CHARS) / 4 * 3 - Hpke.OVERHEAD_BYTES;
        return Math.max(0, padded / BLOCK_BYTES * BLOCK_BYTES - 1);
    }

    /** Throws an {@link IllegalStateException} that names the library if it is missing or does not work. */
    public static void requireLibrary() {
        if (hasLibrary) {
            return;
        }
        if (ModuleLayer.boot().findModule("java.logging").isEmpty()) {
            throw new IllegalStateException(LIBRARY + " needs the module java.logging; add it to this Java runtime");
        }
        Module module = Envelope.class.getModule();
        try {
            Class<?> library =
                    Class.forName("org.bouncycastle.crypto.hpke.HPKE", false, Envelope.class.getClassLoader());
            module.addReads(library.getModule()); // it may be on the class path, and Confab a module
            Hpke.seal(TRIAL_KEY, NO_AAD, NO_AAD, NO_AAD); // classes of two releases fail only when they run
            hasLibrary = true;
        } catch (LinkageError | SecurityException | GeneralSecurityException e) {
            throw new IllegalStateException(
                    LIBRARY + " does not work; remove other releases of it from the class path, such as bcprov-jdk15on",
                    e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "sealed values need " + LIBRARY + " on the class path; add that dependency in version 1.73 or later"
                            + (module.isNamed() ? ", and 'requires org.bouncycastle.provider' to your module" : ""),
                    e);
        }
    }

    private static byte[] place(String namespace, String key) {
        byte[] first = namespace.getBytes(UTF_8);
        byte[] second = key.getBytes(UTF_8);
        return ByteBuffer.allocate(2 * Integer.BYTES + first.length + second.length)
                .putInt(first.length)
                .put(first)
                .putInt(second.length)
                .put(second)
                .array();
    }

    private static byte[] padded(String plaintext) {
        byte[] bytes = plaintext.getBytes(UTF_8);
        byte[] padded = Arrays.copyOf(bytes, (bytes.length / BLOCK_BYTES + 1) * BLOCK_BYTES);
        padded[bytes.length] = END;
        return padded;
    }

    private static Optional<String> unpadded(byte[] padded) throws CharacterCodingException {
        int end = padded.length - 1;
        while (end >= 0 && padded[end] == 0) {
            end--;
        }
        return end < 0 || padded[end] != END
                ? Optional.empty()
                : Optional.of(UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(padded, 0, end))
                        .toString());
    }
}
