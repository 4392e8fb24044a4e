package dev.confab.benchmarks.wide;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A ratio within one run, and the most that it should be. Immutable.
 *
 * @param rows the names of the rows that it needs
 * @param ratio computes it from their timings, in that order
 */
record Target(String what, double max, List<String> rows, Function<List<Timing>, Double> ratio) {

    static final List<Target> ALL = List.of(
            new Target(
                    "a put with its wait / the put, by HTTP",
                    3,
                    List.of(HttpRows.PUT_AND_WAIT, HttpRows.PUT),
                    both -> both.get(0).usualMillis() / both.get(1).usualMillis()),
            new Target(
                    "a `get` as a member in a series / by URL",
                    3,
                    List.of(CommandRows.MEMBER_SERIES, CommandRows.GET),
                    both -> both.get(0).usualMillis()
                            / CommandRows.SERIES_LENGTH
                            / both.get(1).usualMillis()),
            growth("`history --in` of one team, in a cluster ten times as large", 1.5, CommandRows.TEAM_HISTORY),
            growth("the rollback of a key, in a namespace ten times as large", 1.5, JavaRows.KEY_ROLLBACK),
            growth("one key changes beside ten times as many beans", 2, SpringRows.BESIDE_BEANS));

    private static Target growth(String what, double max, String row) {
        return new Target(what, max, List.of(row), one -> one.get(0).ratio());
    }

    static boolean uses(Row row) {
        return ALL.stream().anyMatch(target -> target.rows.contains(row.name()));
    }

    static String table(Map<String, Timing> timings, Effort effort) {
        return ALL.stream()
                .map(target -> target.markdown(timings, effort))
                .collect(Collectors.joining(
                        "\n", "| Ratio in this run | Measured | Target | |\n|---|---|---|---|\n", ""));
    }

    private String markdown(Map<String, Timing> timings, Effort effort) {
        if (!timings.keySet().containsAll(rows)) {
            return String.format(Locale.ROOT, "| %s | | %.1f | not measured |", what, max);
        }
        double measured = ratio.apply(rows.stream().map(timings::get).toList());
        String verdict = measured <= max ? "met" : "**missed**";
        return String.format(
                Locale.ROOT,
                "| %s | %.2f | %.1f | %s |",
                what,
                measured,
                max,
                effort.isJudged() ? verdict : "not judged");
    }
}
