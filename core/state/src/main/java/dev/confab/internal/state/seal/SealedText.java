package dev.confab.internal.state.seal;

import dev.confab.internal.state.codec.Sha256;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** The text of an encrypted value: <code>{sealed:1:&lt;key id&gt;}</code> and Base64. It has this meaning only under a sealed prefix. Pure. */
public final class SealedText {

    private static final String START = "{sealed:1:";
    private static final int KEY_ID_BYTES = 8;
    public static final int HEADER_CHARS = START.length() + 2 * KEY_ID_BYTES + 1;
    private static final Pattern HEADER = Pattern.compile(Pattern.quote(START) + "[0-9a-f]{16}}");

    private SealedText() {}

    /** Whether the text begins with a header. Only the private key can tell whether the rest is intact. */
    public static boolean isSealed(String text) {
        return text.startsWith(START) && HEADER.matcher(text).lookingAt();
    }

    /** The id of the key that a {@linkplain #isSealed sealed} text names. */
    public static String keyIdOf(String sealed) {
        return sealed.substring(START.length(), HEADER_CHARS - 1);
    }

    /** The id of a raw X25519 public key: the first 8 bytes of its SHA-256, in hex. */
    public static String keyId(byte[] publicKey) {
        return HexFormat.of().formatHex(Sha256.digest().digest(publicKey), 0, KEY_ID_BYTES);
    }

    public static String of(String keyId, byte[] ciphertext) {
        return START + keyId + "}" + Base64.getEncoder().encodeToString(ciphertext);
    }

    /**
     * The bytes of a {@linkplain #isSealed sealed} text.
     *
     * @throws IllegalArgumentException if they are not Base64
     */
    public static byte[] ciphertextOf(String sealed) {
        return Base64.getDecoder().decode(sealed.substring(HEADER_CHARS));
    }
}
