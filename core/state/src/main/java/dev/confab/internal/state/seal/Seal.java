package dev.confab.internal.state.seal;

import java.util.Base64;
import java.util.Optional;

/**
 * A sealed prefix and its present key. Immutable.
 *
 * @param publicKey Base64 of the raw X25519 key, as it is stored
 */
public record Seal(String prefix, String publicKey, String keyId) {

    private static final int KEY_BYTES = 32;

    /** Empty unless the prefix is valid and the key is canonical Base64 of 32 bytes. */
    static Optional<Seal> parse(String prefix, String publicKey) {
        try {
            byte[] raw = Base64.getDecoder().decode(publicKey);
            return raw.length == KEY_BYTES
                            && Base64.getEncoder().encodeToString(raw).equals(publicKey)
                    ? Optional.of(new Seal(Prefixes.require(prefix), publicKey, SealedText.keyId(raw)))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public byte[] rawPublicKey() {
        return Base64.getDecoder().decode(publicKey);
    }

    /** Whether the value is sealed to the present key. */
    public boolean isKeyOf(String value) {
        return SealedText.isSealed(value) && SealedText.keyIdOf(value).equals(keyId);
    }
}
