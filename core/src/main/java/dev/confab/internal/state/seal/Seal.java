package dev.confab.internal.state.seal;

import java.util.Base64;

/**
 * A sealed prefix and its present key. Immutable.
 *
 * @param publicKey Base64 of the raw X25519 key, as it is stored
 */
public record Seal(String prefix, String publicKey, String keyId) {

    static Seal of(String prefix, String publicKey) {
        return new Seal(prefix, publicKey, SealedText.keyId(Base64.getDecoder().decode(publicKey)));
    }

    public byte[] rawPublicKey() {
        return Base64.getDecoder().decode(publicKey);
    }

    /** Whether the value is sealed to the present key. */
    public boolean isKeyOf(String value) {
        return SealedText.isSealed(value) && SealedText.keyIdOf(value).equals(keyId);
    }
}
