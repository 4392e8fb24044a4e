package dev.confab.upgrade;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.SealResult;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.fixtures.FreePorts;
import dev.confab.model.RulesUpgradeRequiredException;
import dev.confab.sealing.PublicSealKey;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sealing in a cluster with a node that has the jars of release 0.2.0. */
@Tag("system")
final class OlderReleaseSealingTest {

    private static final String ACME = "prod/acme";
    private static final String WRITERS = ACME + "/writers";
    private static final PublicSealKey KEY = TestSealKey.generate().publicKey();

    @TempDir
    private Path home;

    @Test
    void shouldNameAnOlderFollowerWhichShowsCiphertextAndCannotWritePlaintext() {
        Release released = Release.released("0.2.0");
        try (TestCluster cluster = cluster().startAll();
                LogCapture log = new LogCapture()) {
            Confab voter = cluster.node(0);
            cluster.join("new");
            UpgradeNode old = launch(released, FreePorts.address(), cluster.addresses());
            try {
                old.awaitReady();
                SealResult report = await().atMost(PATIENCE)
                        .until(
                                () -> voter.sealing(ACME).to(KEY).join(),
                                each -> !each.olderNodes().isEmpty()
                                        && each.silentNodes().isEmpty());
                assertThat(report.olderNodes()).containsExactly("old");
                assertThat(log.lines()).anyMatch(line -> line.contains("[old] run a release before 0.3.0"));

                assertThat(old.refusal("pace hunter2"))
                        .contains("InvalidValueException", "prod/acme/orders pace", "so change that secret")
                        .doesNotContain("hunter2");

                String sealed = KEY.seal(WRITERS, "password", "s3cret");
                voter.map(WRITERS).put("password", sealed).join();
                await().atMost(PATIENCE).until(() -> old.ask("heard").equals("{password=" + sealed + "}"));
                assertThat(old.ask("head")).isEqualTo(voter.head().toString());
            } finally {
                old.kill();
            }
        }
    }

    @Test
    void shouldAskForAnUpgradeOfTheRulesFirst() {
        String address = FreePorts.address();
        UpgradeNode founder = launch(Release.released("0.2.0"), address, List.of(address));
        try (TestCluster cluster = cluster()) {
            founder.awaitReady();
            Confab guest =
                    cluster.launch("new", options -> options.seeds(address)).awaitReady(PATIENCE);

            assertThatThrownBy(() -> guest.sealing(ACME).to(KEY).join())
                    .hasCauseInstanceOf(RulesUpgradeRequiredException.class);
        } finally {
            founder.kill();
        }
    }

    private TestCluster cluster() {
        return TestCluster.of(home, 1).tuned(options -> options.cluster("upgrade"));
    }

    private UpgradeNode launch(Release release, String address, List<String> seeds) {
        return UpgradeNode.launch(new NodeRun("old", 1), release, address, seeds, home);
    }
}
