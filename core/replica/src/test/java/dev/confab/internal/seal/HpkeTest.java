package dev.confab.internal.seal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/**
 * The vector for our suite (mode 0, KEM 0x20, KDF 1, AEAD 2) from the CFRG's test-vectors.json, to which appendix A of RFC 9180 refers. A
 * value is one message, so only the first encryption applies.
 */
class HpkeTest {

    private static final byte[] PRIVATE_KEY = hex("497b4502664cfea5d5af0b39934dac72242a74f8480451e1aee7d6a53320333d");
    private static final byte[] PUBLIC_KEY = hex("430f4b9859665145a6b1ba274024487bd66f03a2dd577d7753c68d7d7d00c00c");
    private static final String ENCAPSULATED = "6c93e09869df3402d7bf231bf540fadd35cd56be14f97178f0954db94b7fc256";
    private static final String CIPHERTEXT =
            "e5d84cd531cfb583096e7cfa9641bd3079cf3a91cda813c52deb5f512be9931980a41de125a925cdad859d5b7a";

    @Test
    void shouldOpenTheVectorOfTheRfc() throws GeneralSecurityException {
        byte[] info = "Ode on a Grecian Urn".getBytes(US_ASCII);

        byte[] opened =
                Hpke.open(PRIVATE_KEY, PUBLIC_KEY, info, "Count-0".getBytes(US_ASCII), hex(ENCAPSULATED + CIPHERTEXT));

        assertThat(opened).asString(US_ASCII).isEqualTo("Beauty is truth, truth beauty");
    }

    @Test
    void shouldDeriveThePublicKeyOfTheVector() {
        assertThat(X25519Keys.publicKeyOf(PRIVATE_KEY)).isEqualTo(PUBLIC_KEY);
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
