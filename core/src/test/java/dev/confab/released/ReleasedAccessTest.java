package dev.confab.released;

import static dev.confab.released.ReleasedAccess.BILLING;
import static dev.confab.released.ReleasedAccess.ORDERS;
import static dev.confab.released.ReleasedAccess.SECRETS;
import static dev.confab.released.ReleasedAccess.TENANT;
import static dev.confab.released.ReleasedAccess.node;
import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.released.ReleasedAccess.voter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.PermissionDeniedException;
import dev.confab.sealing.SealedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The grants and sealed values that released versions wrote hold in this build. */
@ParameterizedClass
@ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0", "1.1.0"})
@Tag("slow")
final class ReleasedAccessTest {

    @TempDir
    private Path home;

    private final ReleasedFiles files;
    private String expected = "";

    ReleasedAccessTest(String release) {
        files = new ReleasedFiles(release);
    }

    @BeforeEach
    void unpack() throws IOException {
        ReleasedFiles.unpack(files.open("access.zip"), home);
        expected = Files.readString(home.resolve("expected.txt"));
    }

    @Test
    void shouldKeepTheGrantsAndSealsOfADataDirectory() {
        try (Confab voter = start(voter(home.resolve("data")))) {
            assertGrantsAndSealsHold(voter);
        }
    }

    @Test
    void shouldFoundAClusterFromAutomaticBackups() {
        try (Confab voter = start(voter(home.resolve("new")).backups(home.resolve("backups")))) {
            assertGrantsAndSealsHold(voter);
        }
    }

    @Test
    void shouldDecryptTheValuesOfABundle() {
        ConfabOptions alone = voter(home.resolve("new"))
                .seeds("127.0.0.1:1")
                .bundle(home.resolve("bundle"))
                .build();

        try (Confab confab = Confab.start(alone).awaitReady(Duration.ofMillis(200))) {
            assertThat(confab.isServingBundle()).isTrue();
            assertThat(expected).endsWith(ReleasedAccess.values(confab));
        }
    }

    private void assertGrantsAndSealsHold(Confab voter) {
        voter.sync().join();
        assertThat(voter.awaitHistory(Duration.ofSeconds(30))).isTrue();
        assertThat(ReleasedAccess.describe(voter)).isEqualTo(ReleasedFiles.raised(expected));
        try (Confab tenant = start(node("orders-1", TENANT).seeds(voter.status().address()))) {
            tenant.map(ORDERS).put("pool.max", "11").join();
            assertThatThrownBy(() -> tenant.map(BILLING).put("a", "1").join())
                    .hasCauseInstanceOf(PermissionDeniedException.class);
            assertThatThrownBy(() -> tenant.map(SECRETS).get("first")).isInstanceOf(SealedException.class);
        }
    }
}
