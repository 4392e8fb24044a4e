package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
final class RolloutCommandsTest {

    @RegisterExtension
    static final ShopCluster shop = new ShopCluster();

    @Test
    void shouldStartShowAndPromote() {
        shop.map("gray/one").put("url", "old").join();

        String id = shop.run("rollout", "start", "gray/one", "url=a?b=c", "--steps", "1,50%", "--paused")
                .out()
                .strip();

        shop.node().sync().join();
        await().atMost(ShopCluster.PATIENCE)
                .until(() -> shop.node().rollout(id).evidence().join().well().size() == 1);
        assertThat(shop.run("rollout", "show", id).out())
                .contains("paused, step 1 of 2", "+url=a?b=c", "well for", "voters come last")
                .doesNotContain("cli-");
        assertThat(shop.run("get", "gray/one", "url").err()).contains("confab rollout show " + id);
        assertThat(shop.run("rollout", "promote", id, "--as", "bob").exitCode()).isZero();
        assertThat(shop.run("rollout", "--json").out()).contains("\"phase\":\"promoted\"", "by bob");
        assertThat(shop.run("rollout", "abort", id).exitCode()).isEqualTo(ExitCode.REFUSED);
    }

    @Test
    void shouldPreviewAndRefuseAWrongStep() {
        assertThat(shop.run(
                                "rollout",
                                "start",
                                "gray/two",
                                "a=1",
                                "--requests",
                                "--label",
                                "tier=beta",
                                "--steps",
                                "10%",
                                "--preview")
                        .out())
                .contains("+a=1", "requests with tier=beta", "step 1: 10%");
        assertThat(shop.run("rollout", "start", "gray/two", "a=1", "--steps", "half")
                        .exitCode())
                .isEqualTo(ExitCode.WRONG_CALL);
    }
}
