package dev.confab.cli;

import static dev.confab.released.ReleasedAccess.ORDERS;
import static dev.confab.released.ReleasedAccess.SECRETS;
import static dev.confab.released.ReleasedTenants.SEARCH;
import static dev.confab.released.ReleasedTenants.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.released.ReleasedAccess;
import dev.confab.released.ReleasedFiles;
import dev.confab.released.ReleasedTenants;
import dev.confab.rollout.RolloutPhase;
import dev.confab.schema.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan that was saved before an upgrade can be applied after it. */
@Tag("slow")
final class ReleasedPlanTest {

    private static final Path FILES = Path.of("../src/test/resources/released");

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0", "1.1.0"})
    void shouldApplyThePlanOfAReleasedVersion(String release) throws IOException {
        // given
        unpack(release + "/access.zip");
        try (Confab voter = ReleasedAccess.start(ReleasedAccess.voter(home.resolve("data")))) {

            // when
            Ended apply = apply(voter, "plan.json");

            // then
            assertThat(apply.exitCode()).as(apply.err()).isZero();
            voter.sync().join();
            assertThat(voter.map(ORDERS).toMap()).isEqualTo(Map.of("pool.max", "20", "greeting", "Grüße"));
            assertThat(voter.schema(ORDERS).rules()).map(Rule::text).containsExactly("type=integer max=100");
            assertThat(voter.map(SECRETS).toMap()).isEqualTo(Map.of("planned", "from the plan"));
        }
    }

    /** Both follow from the notes on rollouts that the release stored. */
    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0", "1.1.0"})
    void shouldRefuseAnAbortedValueAndAbortARevertedRollout(String release) throws IOException {
        // given
        unpack(release + "/tenants.zip");
        try (Confab voter = ReleasedAccess.start(ReleasedTenants.voter(home.resolve("data")))) {

            // when
            Ended aborted = apply(voter, "aborted.json");
            Ended revert = apply(voter, "revert.json");

            // then
            assertThat(aborted.exitCode()).isNotZero();
            assertThat(aborted.err()).contains("rollout r95 was aborted", SEARCH + ":size");
            assertThat(revert.exitCode()).as(revert.err()).isZero();
            voter.sync().join();
            assertThat(voter.rollout("r97").status().phase()).isEqualTo(RolloutPhase.ABORTED);
            assertThat(voter.map(SEARCH).toMap()).isEqualTo(Map.of("size", "10"));
            assertThat(voter.map(WEB).toMap()).isEqualTo(Map.of("timeout", "500ms", "banner", "reverted"));
        }
    }

    private void unpack(String archive) throws IOException {
        ReleasedFiles.unpack(Files.newInputStream(FILES.resolve(archive)), home);
    }

    private Ended apply(Confab voter, String plan) {
        return ShopCluster.run("", false, ReleasedAccess.environment(voter, home), "apply", home + "/" + plan);
    }
}
