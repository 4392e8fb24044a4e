package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An application in a container that lives on when the application is undeployed. */
@Tag("system")
final class RedeployTest {

    @TempDir
    private Path home;

    /** Proves that neither a thread of the container nor the JDK refers to the application's classes when it has gone. */
    @ParameterizedTest(name = "the container has: {0}")
    @EnumSource
    void shouldLetTheClassLoaderOfAnApplicationGo(Container.Shared shared) throws Exception {
        Process container = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:SoftRefLRUPolicyMSPerMB=0", // soft references go at once, as they do when memory runs out
                        "-cp",
                        System.getProperty("java.class.path"),
                        Container.class.getName(),
                        home.toString(),
                        shared.name())
                .redirectErrorStream(true)
                .start();
        try {
            String said = new String(container.getInputStream().readAllBytes());
            assertThat(container.waitFor(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(container.exitValue()).as(said).isZero();
        } finally {
            container.destroyForcibly();
        }
    }
}
