package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What would slow down the start and the exit of a {@code get} through an {@code http} URL. */
final class UrlProcessIT {

    @TempDir
    static Path home;

    /** Runs the program, and names the threads that keep running during its exit. */
    static final class ExitProbe {
        private ExitProbe() {}

        public static void main(String[] arguments) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                List<String> selectors = Thread.getAllStackTraces().entrySet().stream()
                        .filter(stack -> List.of(stack.getValue()).toString().contains("SelectorManager.run"))
                        .filter(stack -> keepsRunning(stack.getKey()))
                        .map(stack -> stack.getKey().getName())
                        .toList();
                System.out.println("selectors: " + selectors);
            }));
            Main.main(arguments);
        }

        private static boolean keepsRunning(Thread thread) {
            try {
                thread.join(10_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return thread.isAlive();
        }
    }

    @BeforeAll
    static void get() throws Exception {
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(1)) {
            ProcessBuilder builder = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xlog:class+load:file=classes:none",
                    ExitProbe.class.getName(),
                    "get");
            builder.environment().putAll(nodes.urlEnvironment());
            builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
            Process process = builder.directory(home.toFile())
                    .redirectOutput(home.resolve("out").toFile())
                    .redirectError(home.resolve("err").toFile())
                    .start();
            try {
                assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
                assertThat(home.resolve("err")).hasContent("");
                assertThat(process.exitValue()).isZero();
            } finally {
                process.destroyForcibly();
            }
        }
    }

    @Test
    void shouldNotSetUpTls() throws IOException {
        assertThat(Files.readAllLines(home.resolve("classes")))
                .anyMatch(line -> line.startsWith("java.net.http.HttpClient "))
                .filteredOn(line -> line.startsWith("sun.security.ssl.SSLContextImpl"))
                .isEmpty();
    }

    @Test
    void shouldStopTheHttpClientBeforeTheExit() throws IOException {
        assertThat(Files.readAllLines(home.resolve("out"))).endsWith("selectors: []");
    }
}
