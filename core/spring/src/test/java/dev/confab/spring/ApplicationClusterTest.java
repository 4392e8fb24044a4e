package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.fixtures.FreePorts;
import dev.confab.internal.spring.start.NodeStartException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Applications that are a cluster, and what one of them does alone. */
final class ApplicationClusterTest {

    @Configuration(proxyBeanMethods = false)
    static class Empty {}

    @TempDir
    private Path directory;

    private final List<Integer> ports = FreePorts.ports(3);

    @Test
    void shouldAgreeAndStartFromItsDiskWhileAllOthersAreDown() {
        List<ConfigurableApplicationContext> applications = startAll();
        applications.get(0).getBean(Confab.class).map("prod").put("a", "1").join();
        await().until(() -> "1".equals(applications.get(2).getEnvironment().getProperty("a")));
        applications.forEach(ConfigurableApplicationContext::close);

        try (ConfigurableApplicationContext alone = start(2)) {
            assertThat(alone.getEnvironment().getProperty("a")).isEqualTo("1");
        }
    }

    @Test
    void shouldStartFromItsBundleIfItHasNothingElse() {
        Path bundle = directory.resolve("shop.bundle");
        try (Confab confab = Confab.startInMemory()) {
            confab.map("prod").put("a", "1").join();
            confab.bundle(bundle);
        }

        try (ConfigurableApplicationContext alone = start(0, "--confab.bundle=" + bundle, "--confab.ready-within=1s")) {
            assertThat(alone.getEnvironment().getProperty("a")).isEqualTo("1");
        }
    }

    @Test
    void shouldSayWhatItWaitedForIfThereIsNothingToRead() {
        // On a busy machine, the node may not have asked its seeds within that second.
        await().pollInSameThread()
                .untilAsserted(() -> assertThatThrownBy(
                                () -> start(0, "--confab.ready-within=1s").close())
                        .isInstanceOf(NodeStartException.class)
                        .hasMessageContaining("it waits for: seed 127.0.0.1:")
                        .extracting(failure ->
                                new NodeStartFailureAnalyzer().analyze(failure).getAction())
                        .asString()
                        .contains("confab.in-memory=true"));
    }

    private List<ConfigurableApplicationContext> startAll() {
        ExecutorService executor = Executors.newFixedThreadPool(3);
        try {
            List<CompletableFuture<ConfigurableApplicationContext>> starts = Stream.of(0, 1, 2)
                    .map(number -> CompletableFuture.supplyAsync(() -> start(number), executor))
                    .toList();
            return starts.stream().map(CompletableFuture::join).toList();
        } finally {
            executor.shutdown();
        }
    }

    private ConfigurableApplicationContext start(int number, String... more) {
        String seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        Stream<String> arguments = Stream.of(
                "--confab.namespace=prod/acme/orders",
                "--confab.seeds=" + seeds,
                "--confab.node=orders-" + number,
                "--confab.listen=127.0.0.1:" + ports.get(number),
                "--confab.data-directory=" + directory.resolve("orders-" + number));
        return Application.run(
                Empty.class, Stream.concat(arguments, Stream.of(more)).toArray(String[]::new));
    }
}
