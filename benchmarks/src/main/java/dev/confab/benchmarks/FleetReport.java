package dev.confab.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * How an entry spreads over a simulated fleet, as a table in Markdown and as plots, written to {@code benchmarks/}. Virtual time,
 * seeded: neither the machine nor its load is in the figures.
 *
 * <pre>java -Xmx8g -jar benchmarks/target/benchmarks.jar fleet [sizes, as 1000 10000]</pre>
 */
final class FleetReport {

    static final List<Integer> SIZES = List.of(1_000, 2_000, 10_000);

    private static final Path HOME = Path.of("benchmarks");
    private static final String COMMAND = "java -Xmx8g -jar benchmarks/target/benchmarks.jar fleet";
    private static final String HEADER = """
            | Nodes | Fleet | Commits | Hops to 50 / 99.9 / 100 % | ms to 50 / 99 / 99.9 / 100 % | Payloads per node | Busiest node: \
            payloads | Messages per node and commit | Bytes per node and commit | Idle: messages, bytes per node and second |
            |---|---|---|---|---|---|---|---|---|---|
            """;

    private FleetReport() {}

    /** Simulates fleets of those sizes, of all if none is named, and writes the report. */
    static void write(List<String> sizes) throws IOException {
        List<Integer> chosen =
                sizes.isEmpty() ? SIZES : sizes.stream().map(Integer::valueOf).toList();
        List<FleetRun> runs = new ArrayList<>();
        StringBuilder rows = new StringBuilder(HEADER);
        for (int size : chosen) {
            for (FleetRun run : FleetRun.of(size)) {
                runs.add(run);
                rows.append(row(run));
                System.out.print(row(run));
            }
        }
        Files.createDirectories(HOME);
        String command = "`" + COMMAND + (sizes.isEmpty() ? "" : " " + String.join(" ", sizes)) + "`";
        FleetPage.write(section(command, rows.toString(), chosen));
        for (int size : chosen) {
            List<FleetRun> ofSize =
                    runs.stream().filter(run -> run.size() == size).toList();
            Files.writeString(HOME.resolve("fleet-" + size + ".svg"), plot(size, ofSize));
        }
    }

    static String row(FleetRun run) {
        return String.format(
                Locale.ROOT,
                "| %,d | %s | %d | %d / %d / %d | %.0f / %.0f / %.0f / %.0f | %.3f | %d | %.2f | %.0f | %.1f, %.0f |%n",
                run.size(),
                run.scene().words(),
                run.commits(),
                run.hops(0.5),
                run.hops(0.999),
                run.hops(1),
                run.millis(0.5),
                run.millis(0.99),
                run.millis(0.999),
                run.millis(1),
                run.copiesPerNode(),
                run.copiesOfTheBusiest(),
                run.messagesPerNode(),
                run.bytesPerNode(),
                run.idleMessagesPerSecond(),
                run.idleBytesPerSecond());
    }

    private static String section(String command, String rows, List<Integer> sizes) {
        String plots = String.join(
                "\n\n",
                sizes.stream()
                        .map(size -> String.format(Locale.ROOT, "![%,d nodes](fleet-%d.svg)", size, size))
                        .toList());
        return String.format(Locale.ROOT, """
                ## How a change spreads

                %s writes this section and the plots.

                A commit has %d bytes. Latencies are uniform between 1 and 50 ms, and connections deliver in order.
                Membership is not simulated: all nodes share one member list. Once a second, each node exchanges its
                head, the position of its last commit, with a random peer. That is the idle traffic.

                - *Stable*: no faults.
                - *5 %% dead*: these nodes crash just before the commit, and no other node has noticed yet.
                - *Faults*: 1 %% of all messages are lost. At any time, 1 %% of the nodes are paused, for 5 s each.
                  Each hour, 10 %% crash and as many join, which the others notice within 5 s.

                Hops, times and the busiest node are the worst of a row's commits; the other figures are means.
                A node is counted if it was a member at the commit, and ran for the last two seconds of the measurement.
                For a paused node, the time starts when it resumes. Hops include exchanges of heads, and pulls.
                A payload is one copy of the commit. Bytes exclude framing and TLS.

                %s
                %s
                """, command, FleetRun.ENTRY_BYTES, rows, plots);
    }

    private static String plot(int size, List<FleetRun> runs) {
        LineChart chart = new LineChart(
                String.format(Locale.ROOT, "Nodes that have the entry, of %,d (simulated)", size),
                "milliseconds after the commit",
                "% of the nodes");
        for (FleetRun run : runs) {
            double[] reached = run.curve();
            double[] millis = IntStream.range(0, reached.length)
                    .mapToDouble(step -> step * FleetRun.STEP_MILLIS)
                    .toArray();
            chart.add(run.scene().words(), millis, reached);
        }
        return chart.svg();
    }
}
