package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the figures of {@code benchmarks/README.md}. The two builds take turns. */
final class StartCostIT {

    private static final int RUNS = Integer.getInteger("runs", 3);
    private static final int PUTS = 10;

    private final Map<String, Map<Build, List<Double>>> figures = new LinkedHashMap<>();

    @TempDir
    private Path directory;

    @Test
    void shouldStartWithLessProcessorTimeThanOnTheJvm() throws IOException {
        for (int run = 0; run < RUNS; run++) {
            for (Build build : Build.values()) {
                measureClient(build);
                measureVoters(build);
            }
        }

        figures.keySet()
                .forEach(name -> System.out.println(
                        "| " + name + " | " + describe(name, Build.NATIVE) + " | " + describe(name, Build.JVM) + " |"));
        assertThat(List.of("Spring client: processor time to start, s", "voter: processor time to start, s"))
                .allSatisfy(name -> assertThat(median(name, Build.NATIVE)).isLessThan(median(name, Build.JVM)));
    }

    private void measureClient(Build build) throws IOException {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.startInThisJvm(0, 1, 2);
            Program shop = RunningShop.start(build.shop("client"), RunningShop.Role.CLIENT, cluster)
                    .program();
            addStart("Spring client", build, shop);
        }
    }

    /** Three processes found a cluster. A put goes from the first to the listener of the second. */
    private void measureVoters(Build build) throws IOException {
        try (Cluster cluster = new Cluster(directory)) {
            List<Program> voters = IntStream.range(0, Cluster.SIZE)
                    .mapToObj(number -> cluster.launch(number, build))
                    .toList();
            addStart("voter", build, voters.get(0).awaitReady());
            voters.subList(1, Cluster.SIZE).forEach(Program::awaitReady);
            for (int put = 1; put <= PUTS; put++) {
                voters.get(0).ask("put-time");
                double millis = Long.parseLong(voters.get(1).ask("delay")) / 1e6;
                if (put == 1 || put == PUTS) {
                    add("put " + put + " to a listener, ms", build, millis);
                }
            }
        }
    }

    private void addStart(String name, Build build, Program program) {
        add(name + ": processor time to start, s", build, program.processorSeconds());
        add(name + ": resident, MB", build, program.residentMegabytes());
    }

    private void add(String name, Build build, double value) {
        figures.computeIfAbsent(name, first -> new TreeMap<>())
                .computeIfAbsent(build, first -> new ArrayList<>())
                .add(value);
    }

    private String describe(String name, Build build) {
        List<Double> sorted = sorted(name, build);
        return String.format(Locale.ROOT, "%.3g (%.3g-%.3g)", median(name, build), sorted.get(0), sorted.get(RUNS - 1));
    }

    private double median(String name, Build build) {
        return sorted(name, build).get(RUNS / 2);
    }

    private List<Double> sorted(String name, Build build) {
        return figures.get(name).get(build).stream().sorted().toList();
    }
}
