package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.settings.Setting;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster that gets worse step by step, seen through one seed. */
@Tag("system")
final class StatusCommandTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameRejectedValuesAndEveryVoterThatIsDown(boolean isThroughUrl) throws IOException {
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(3)) {
            Map<String, String> environment =
                    new HashMap<>(isThroughUrl ? nodes.urlEnvironment() : nodes.environment());
            environment.put("CONFAB_SEEDS", nodes.addresses().get(0));
            await().atMost(ShopCluster.PATIENCE).until(() -> check(environment).exitCode() == 0);

            rejectedValue(nodes.all().get(1), environment);

            nodes.all().get(2).close();
            await().atMost(ShopCluster.PATIENCE).until(() -> check(environment).exitCode() == 1);
            await().atMost(ShopCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(check(environment).out())
                            .contains("problem: voter orders-3 does not answer (2 of 3 do")
                            .containsPattern(
                                    "orders-3 +voter .* " + nodes.addresses().get(2)));

            nodes.all().get(1).close();
            await().atMost(ShopCluster.PATIENCE).until(() -> check(environment).exitCode() == 3);
            await().atMost(ShopCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(check(environment).out())
                            .contains("led by nobody", "voter orders-2 does", "voter orders-3 does"));
        }
    }

    private static void rejectedValue(Confab node, Map<String, String> environment) {
        // given
        Setting<Integer> limit = node.map("app").setting("limit", Integer.class, 1);
        node.map("app").put("limit", "many").join();
        node.awaitListeners(ShopCluster.PATIENCE);

        // when
        // A command leaves out a node that answers its survey too late.
        await().atMost(ShopCluster.PATIENCE).untilAsserted(() -> {
            Ended checked = check(environment);
            Ended json = ShopCluster.run("", false, environment, "status", "--json");

            // then
            assertThat(checked.exitCode()).isEqualTo(1);
            assertThat(checked.out()).contains("problem: orders-2: limit@1 of app ");
            assertThat(json.exitCode()).isZero();
            assertThat(json.out())
                    .contains("\"voters\":[\"orders-1\",\"orders-2\",\"orders-3\"]", "\"rejectedValueCount\":1");
        });
        node.map("app").put("limit", "2").join();
        await().until(() -> limit.get() == 2);
    }

    private static Ended check(Map<String, String> environment) {
        return ShopCluster.run("", false, environment, "status", "--check");
    }
}
