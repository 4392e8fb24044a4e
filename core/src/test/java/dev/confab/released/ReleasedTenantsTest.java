package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.released.ReleasedTenants.GLOBEX;
import static dev.confab.released.ReleasedTenants.WEB;
import static dev.confab.released.ReleasedTenants.pod;
import static dev.confab.released.ReleasedTenants.voter;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.model.LimitExceededException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The quotas, exact reads and rollouts that a pod of a released version left when it closed hold in this build. */
@ParameterizedClass
@ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0", "1.1.0"})
@Tag("slow")
final class ReleasedTenantsTest {

    @Parameter
    private String release = "";

    @TempDir
    private Path home;

    @BeforeEach
    void unpack() throws IOException {
        ReleasedFiles.unpack(new ReleasedFiles(release).open("tenants.zip"), home);
    }

    @Test
    void shouldKeepTheTenantsOfADataDirectory() throws IOException {
        try (Confab voter = start(voter(home.resolve("data")))) {
            assertTenantsHold(voter);
            assertThat(voter.head().epoch().counter()).isEqualTo(1);
        }
    }

    /** If it did not continue, it would wait for two more founders. */
    @Test
    void shouldContinueFromClosedBackupsWithOnePod() throws IOException {
        try (Confab pod = start(pod(home.resolve("new"), home.resolve("backups"), 3))) {
            assertTenantsHold(pod);
            assertThat(pod.head().epoch().counter()).isGreaterThan(1);
        }
    }

    private void assertTenantsHold(Confab node) throws IOException {
        node.awaitAtLeast(Files.readString(home.resolve("token.txt")), PATIENCE).join();
        assertThat(node.awaitHistory(PATIENCE)).isTrue();
        node.sync().join();
        assertThat(ReleasedTenants.describe(node))
                .isEqualTo(ReleasedFiles.raised(Files.readString(home.resolve("expected.txt"))));
        assertThatThrownBy(() -> node.map(GLOBEX + "/b").put("key", "2").join())
                .hasCauseInstanceOf(LimitExceededException.class)
                .hasMessageContaining("quota of " + GLOBEX);
        assertThatThrownBy(() -> node.map(WEB).put("large", "x".repeat(20_000)).join())
                .hasCauseInstanceOf(LimitExceededException.class)
                .hasMessageContaining("quota of " + WEB);
        node.map("staging/new").put("key", "emptied namespaces do not count").join();
    }
}
