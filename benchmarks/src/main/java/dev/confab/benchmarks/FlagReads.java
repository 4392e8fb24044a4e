package dev.confab.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.RunnerException;

/** {@link FlagBenchmark} as rows, by processor time; beside {@link FlagPeerBenchmark} if a system property names its jars. */
final class FlagReads implements Harness {

    private static final String WORKLOAD = "workload";
    private static final int WARMUPS = 4;

    @Override
    public List<Row> run(Scale scale) throws RunnerException {
        String jars = System.getProperty(FlagPeerBenchmark.JARS);
        if (jars != null && !Files.isDirectory(Path.of(jars))) {
            throw new IllegalArgumentException("there is no directory " + jars + "; build with -Ppeers");
        }
        Scale oneFork = new Scale(scale.runs(), scale.span(), scale.starts(), 1);
        Jmh own = Jmh.runShort(FlagBenchmark.class, oneFork, 1, WARMUPS);
        Jmh peers = jars == null ? null : Jmh.runShort(FlagPeerBenchmark.class, oneFork, 1, WARMUPS);
        return Stream.of(FlagWorkload.values())
                .map(workload -> new Row(
                        "Flag.get(subject), " + workload.description(),
                        own.ownText("read", WORKLOAD, workload),
                        compared(peers, workload)))
                .toList();
    }

    private static String compared(@Nullable Jmh peers, FlagWorkload workload) {
        return peers == null
                ? ""
                : "LaunchDarkly " + peers.ownText("launchDarkly", WORKLOAD, workload) + "; Unleash "
                        + peers.ownText("unleash", WORKLOAD, workload);
    }
}
