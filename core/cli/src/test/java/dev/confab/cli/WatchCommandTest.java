package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ConfigMap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
final class WatchCommandTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSayThatItLostTheClusterAndGoOnWhenItIsBack(boolean isThroughUrl) throws IOException {
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(1)) {
            // given
            Console console = new Console(InputStream.nullInputStream(), printer(out), printer(err), false);
            CompletableFuture<Integer> watch = CompletableFuture.supplyAsync(() -> ConfabCommand.run(
                    console, isThroughUrl ? nodes.urlEnvironment() : nodes.environment(), "watch", "app", "--count=1"));
            awaitNotice("app is unknown");

            // when
            nodes.all().get(0).close();
            awaitNotice("lost the cluster");
            ConfigMap map = nodes.startNode(0).awaitReady(ShopCluster.PATIENCE).map("app");
            awaitNotice("the cluster is back");
            map.put("a", "1").join();

            // then
            assertThat(watch).succeedsWithin(ShopCluster.PATIENCE).isEqualTo(0);
            assertThat(out.toString(StandardCharsets.UTF_8)).endsWith(" a: 1\n").hasLineCount(1);
        }
    }

    private void awaitNotice(String text) {
        await().atMost(ShopCluster.PATIENCE)
                .untilAsserted(
                        () -> assertThat(err.toString(StandardCharsets.UTF_8)).contains(text));
    }

    private static PrintStream printer(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }
}
