package dev.confab.internal.seal;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.hpke.HPKEContextWithEncapsulation;

/** RFC 9180 in base mode with X25519, HKDF-SHA256 and AES-256-GCM, from Bouncy Castle. Keys are raw. Thread-safe. */
final class Hpke {

    private static final int ENCAPSULATED_BYTES = 32;
    private static final int TAG_BYTES = 16;

    /** By how much the result of {@link #seal} is longer than its plaintext. */
    static final int OVERHEAD_BYTES = ENCAPSULATED_BYTES + TAG_BYTES;

    private Hpke() {}

    /** Returns the encapsulated key, followed by the ciphertext and its tag. */
    static byte[] seal(byte[] publicKey, byte[] info, byte[] aad, byte[] plaintext) throws GeneralSecurityException {
        HPKE suite = suite();
        try {
            HPKEContextWithEncapsulation sender = suite.setupBaseS(suite.deserializePublicKey(publicKey), info);
            return org.bouncycastle.util.Arrays.concatenate(sender.getEncapsulation(), sender.seal(aad, plaintext));
        } catch (InvalidCipherTextException | IllegalStateException | IllegalArgumentException e) {
            throw new GeneralSecurityException(e); // the last two for a key of small order
        }
    }

    /** The reverse of {@link #seal}. */
    static byte[] open(byte[] privateKey, byte[] publicKey, byte[] info, byte[] aad, byte[] sealed)
            throws GeneralSecurityException {
        if (sealed.length < OVERHEAD_BYTES) {
            throw new GeneralSecurityException("too short");
        }
        HPKE suite = suite();
        try {
            return suite.setupBaseR(
                            Arrays.copyOf(sealed, ENCAPSULATED_BYTES),
                            suite.deserializePrivateKey(privateKey, publicKey),
                            info)
                    .open(aad, Arrays.copyOfRange(sealed, ENCAPSULATED_BYTES, sealed.length));
        } catch (InvalidCipherTextException | IllegalStateException | IllegalArgumentException e) {
            throw new GeneralSecurityException(e); // the last two for an encapsulated key of small order
        }
    }

    /** An instance keeps the state of its hash, so each call has its own. */
    private static HPKE suite() {
        return new HPKE(HPKE.mode_base, HPKE.kem_X25519_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
    }
}
