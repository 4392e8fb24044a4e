package dev.confab.benchmarks;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** As {@link FlagBenchmark}, with the evaluators of other products. They have a class loader of their own. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@SuppressWarnings("NullAway.Init") // JMH sets the parameter, and calls start
public class FlagPeerBenchmark {

    /** The system property that names the directory with the jars of {@code peers/flags}. */
    static final String JARS = "flagPeers";

    @Benchmark
    public boolean launchDarkly(LaunchDarkly peer) {
        return peer.read();
    }

    @Benchmark
    public boolean unleash(Unleash peer) {
        return peer.read();
    }

    @State(Scope.Thread)
    public static class LaunchDarkly extends Peer {
        public LaunchDarkly() {
            super("dev.confab.benchmarks.flags.LaunchDarklyFlag");
        }
    }

    @State(Scope.Thread)
    public static class Unleash extends Peer {
        public Unleash() {
            super("dev.confab.benchmarks.flags.UnleashFlag");
        }
    }

    @State(Scope.Thread)
    public abstract static class Peer {

        @Param
        public FlagWorkload workload;

        private final String className;
        private IntPredicate isOn;
        private int next;

        Peer(String className) {
            this.className = className;
        }

        @Setup
        public void start() throws IOException, ReflectiveOperationException {
            isOn = (IntPredicate) loader().loadClass(className)
                    .getConstructor(String.class, String[].class, String[].class, List.class)
                    .newInstance(workload.name(), FlagWorkload.ids(), FlagWorkload.tiers(), FlagWorkload.listed());
            workload.check(isOn);
        }

        @TearDown
        public void stop() throws Exception {
            if (isOn instanceof AutoCloseable client) {
                client.close();
            }
        }

        boolean read() {
            return isOn.test(next++ & FlagWorkload.SUBJECTS - 1);
        }

        private static ClassLoader loader() throws IOException {
            List<URL> urls = new ArrayList<>();
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(System.getProperty(JARS)), "*.jar")) {
                for (Path jar : jars) {
                    urls.add(jar.toUri().toURL());
                }
            }
            return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        }
    }
}
