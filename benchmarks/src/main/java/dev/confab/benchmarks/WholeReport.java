package dev.confab.benchmarks;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What gossip as a whole does and costs in simulated fleets, as tables in Markdown, written to {@code benchmarks/}. Virtual time,
 * seeded: neither the machine nor its load is in the figures.
 *
 * <pre>java -Xmx8g -jar benchmarks/target/benchmarks.jar whole [sizes, as 100 1000 2000]</pre>
 *
 * {@code whole seed 2 2000} only prints its rows, to see how much of a figure is the seed.
 */
final class WholeReport {

    private static final List<Integer> SIZES = List.of(100, 1_000, 2_000);
    private static final String COMMAND = "java -Xmx8g -jar benchmarks/target/benchmarks.jar whole";

    private WholeReport() {}

    static void write(List<String> words) throws IOException {
        boolean isSeedNamed = words.size() > 1 && words.get(0).equals("seed");
        long seed = isSeedNamed ? Long.parseLong(words.get(1)) : WholeRun.SEED;
        List<String> sizes = isSeedNamed ? words.subList(2, words.size()) : words;
        List<Integer> chosen =
                sizes.isEmpty() ? SIZES : sizes.stream().map(Integer::valueOf).toList();
        StringBuilder members = new StringBuilder();
        StringBuilder commits = new StringBuilder();
        for (int size : chosen) {
            WholeRun run = WholeRun.of(size, seed);
            members.append(members(run));
            commits.append(commits(run));
            System.out.print(members(run) + commits(run));
        }
        if (isSeedNamed) {
            return;
        }
        FleetPage.write(section(sizes, members, commits));
    }

    static String members(WholeRun run) {
        return String.format(
                Locale.ROOT,
                "| %,d | %.1f | %.1f, %.0f | %s | %d |%n",
                run.size(),
                run.formedSeconds(),
                run.idleMessages(),
                run.idleBytes(),
                run.crashSeconds().stream()
                        .map(each -> String.format(Locale.ROOT, "%.1f", each))
                        .collect(Collectors.joining(", ")),
                run.wrongVerdicts());
    }

    static String commits(WholeRun run) {
        StringBuilder rows = new StringBuilder();
        run.scenes()
                .forEach((words, scene) -> rows.append(String.format(
                        Locale.ROOT,
                        "| %,d | %s | %d | %.0f / %.0f / %.0f / %.0f | %.3f | %d |%n",
                        run.size(),
                        words,
                        scene.commits(),
                        scene.millis(0.5),
                        scene.millis(0.99),
                        scene.millis(0.999),
                        scene.millis(1),
                        scene.copiesPerNode(),
                        scene.copiesOfTheBusiest())));
        return rows.toString();
    }

    private static String section(List<String> sizes, StringBuilder members, StringBuilder commits) {
        return String.format(
                Locale.ROOT,
                """
                ## Everything together

                Each node also runs the membership protocol, and finds the others through three seeds.
                `%s%s` writes this section.

                The network is as above, but **1 %% of all messages are lost** in every row. All nodes start at once.
                Idle bytes include 100 per message for headers and encryption. A crash is detected when every running
                node knows of it. A false positive is a node that another declared dead although it had been running
                for ten seconds; they are counted over the whole simulation.

                | Nodes | Membership converges, s | Idle: messages, bytes per node and second | Crash detected, s | False positives |
                |---|---|---|---|---|
                %s
                The first node makes commits of %d bytes. Nodes, times and payloads are counted as above.

                - *Calm*: no faults except the lost messages.
                - *5 %% just dead*: like *5 %% dead* above.
                - *Pauses and churn*: like *Faults* above, but the membership protocol has to detect them.

                | Nodes | Fleet | Commits | ms to 50 / 99 / 99.9 / 100 %% | Payloads per node | Busiest node: payloads |
                |---|---|---|---|---|---|
                %s""",
                COMMAND,
                sizes.isEmpty() ? "" : " " + String.join(" ", sizes),
                members,
                WholeRun.ENTRY_BYTES,
                commits);
    }
}
