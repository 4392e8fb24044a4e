package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.cli.ShopCluster.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands restore and recover. */
@Tag("slow")
final class RecoveryCommandsTest {

    @Test
    void shouldRestoreABackupWithoutAClusterAndOnlyOnce(@TempDir Path home) {
        // given
        Path backup = home.resolve("shop.backup");
        try (Confab old = Confab.startInMemory()) {
            old.map("app").put("key", "value").join();
            assertThat(old.backup(backup)).isPositive();
        }
        Path directory = home.resolve("data");
        Map<String, String> environment = Map.of("HOME", home.toString(), "CONFAB_CLUSTER", "shop");
        String[] restore = {
            "restore",
            backup.toString(),
            "--node=orders-1",
            "--data-directory=" + directory,
            "--above=3000000000",
            "--json"
        };

        // when
        Ended first = ShopCluster.run("", false, environment, restore);
        Ended second = ShopCluster.run("", false, environment, restore);

        // then
        assertThat(first.out()).startsWith("{\"epoch\":3000000001,").contains("\"schedules\":[]");
        assertThat(second.exitCode()).isEqualTo(1);
        assertWorksAlone("shop", directory);
    }

    @Test
    void shouldRecoverAStoppedNodeOnlyIfForced() throws IOException {
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(3)) {
            // given
            nodes.all().get(0).map("app").put("key", "value").join();
            await().atMost(ShopCluster.PATIENCE)
                    .until(() -> recover(nodes, "--force").err().contains("in use"));
            nodes.all().get(2).close();
            nodes.all().get(1).close();
            nodes.all().get(0).close();

            // when
            Ended look = recover(nodes, "--json");
            Ended forced = recover(nodes, "--force");

            // then
            assertThat(look.exitCode()).isEqualTo(1);
            assertThat(look.out()).contains("\"recovered\":false", "\"silentVoters\":[\"orders-2\",\"orders-3\"]");
            assertThat(forced.out()).containsPattern("^recovered: epoch \\d+ begins");
            assertWorksAlone(nodes.name(), nodes.home().resolve("orders-1"));
        }
    }

    @Test
    void shouldNotWriteAsRootIntoTheDirectoryOfAnotherUser(@TempDir Path directory) throws IOException {
        if (Files.getOwner(directory).getName().equals("root")) {
            Files.setAttribute(directory, "unix:uid", 12_345);
        }

        assertThatThrownBy(() -> StoppedNode.requireOwner(directory, "root"))
                .hasMessageContaining("run this command as");
    }

    private static Ended recover(ShopCluster.Nodes nodes, String option) {
        String directory = "--data-directory=" + nodes.home().resolve("orders-1");
        return ShopCluster.run(
                "", false, nodes.environment(), "recover", "--node=orders-1", directory, "--survey=200ms", option);
    }

    private static void assertWorksAlone(String cluster, Path directory) {
        try (Confab confab = Confab.start(ConfabOptions.builder()
                .cluster(cluster)
                .node("orders-1")
                .dataDirectory(directory)
                .build())) {
            confab.awaitReady(ShopCluster.PATIENCE).map("app").put("next", "1").join();
            assertThat(confab.map("app").get("key")).contains("value");
        }
    }
}
