package dev.confab.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.testing.LogCapture;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NettyVersionsTest {

    @TempDir
    private Path jars;

    @Test
    void shouldWarnOnceOfAMixAndNameItsJars() throws IOException {
        NettyVersions versions = of(jar("netty-buffer", "4.1.124.Final"), jar("netty-codec-http", "4.2.20.Final"));

        assertThat(warningsOfAStart(versions))
                .singleElement()
                .asString()
                .contains("netty-bom", "4.1.124.Final=[netty-buffer]", "4.2.20.Final=[netty-codec-http]");
        assertThat(warningsOfAStart(versions)).isEmpty();
    }

    @Test
    void shouldAcceptOtherPatchesAndRelocatedCopies() throws IOException {
        NettyVersions versions = of(
                jar("netty-buffer", "4.2.9.Final"),
                jar("netty-codec-http", "4.2.20.Final"),
                jar("netty-incubator-codec-quic", "0.0.62.Final"),
                jar("grpc-netty-shaded-1.75.0", "netty-codec-http2", "4.1.124.Final"));

        assertThat(warningsOfAStart(versions)).isEmpty();
    }

    @Test
    void shouldBlameALinkageErrorOnNettyOnlyIfThereIsAMix() throws IOException {
        URL buffer = jar("netty-buffer", "4.1.124.Final");
        NettyVersions mixed = of(buffer, jar("netty-transport", "4.2.20.Final"));

        assertThatThrownBy(() -> mixed.checkAndRun(NettyVersionsTest::failToLink))
                .hasMessageContaining("netty-bom")
                .hasCauseInstanceOf(NoSuchMethodError.class);
        assertThatThrownBy(() -> of(buffer).checkAndRun(NettyVersionsTest::failToLink))
                .isInstanceOf(NoSuchMethodError.class);
    }

    @Test
    void shouldNameTheRemedyIfNettyDoesNotLinkInAFatJar() throws IOException {
        NettyVersions fatJar = of(jar("application", "netty-common", "4.1.110.Final"));
        var method = new NoSuchMethodError("'boolean io.netty.util.internal.PlatformDependent.hasVarHandle()'");
        var type = new NoClassDefFoundError("io/netty/util/concurrent/ThreadAwareExecutor");
        var onAnotherThread = new NoClassDefFoundError("Could not initialize class FirstUse");
        onAnotherThread.initCause(new ExceptionInInitializerError("Exception " + method + " [in thread start]"));

        for (LinkageError failure : List.of(method, type, new ExceptionInInitializerError(method), onAnotherThread)) {
            assertThatThrownBy(() -> fatJar.checkAndRun(() -> {
                        throw failure;
                    }))
                    .hasMessageMatching(".*netty-bom.*Found: .*io.netty.util.*")
                    .hasCause(failure);
        }
    }

    private static String failToLink() {
        throw new NoSuchMethodError("on purpose");
    }

    private static List<String> warningsOfAStart(NettyVersions versions) {
        try (LogCapture log = new LogCapture()) {
            assertThat(versions.checkAndRun(() -> "node")).isEqualTo("node");
            return log.lines().stream()
                    .filter(line -> line.contains("NettyVersions"))
                    .toList();
        }
    }

    private static NettyVersions of(URL... classPath) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
            return new NettyVersions(loader);
        }
    }

    private URL jar(String artifact, String version) throws IOException {
        return jar(artifact + "-" + version, artifact, version);
    }

    private URL jar(String name, String artifact, String version) throws IOException {
        Path metadata = Files.createDirectories(jars.resolve(name).resolve("META-INF"));
        Files.writeString(metadata.resolve("io.netty.versions.properties"), artifact + ".version=" + version);
        return jars.resolve(name).toUri().toURL();
    }
}
