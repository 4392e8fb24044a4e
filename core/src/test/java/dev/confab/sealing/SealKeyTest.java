package dev.confab.sealing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.TestSealKey;
import org.junit.jupiter.api.Test;

class SealKeyTest {

    private final TestSealKey pair = TestSealKey.generate();

    @Test
    void shouldOpenWhatItsPublicKeySealed() {
        String sealed = pair.publicKey().seal("prod/acme", "db.password", "s3cret");

        assertThat(pair.key().open("prod/acme", "db.password", sealed)).isEqualTo("s3cret");
    }
}
