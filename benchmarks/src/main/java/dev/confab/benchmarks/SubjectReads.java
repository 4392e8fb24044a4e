package dev.confab.benchmarks;

import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jmh.runner.RunnerException;

/** {@link SubjectBenchmark} as rows, by processor time. */
final class SubjectReads implements Harness {

    private static final String ROLLOUT = "rollout";
    private static final List<String> ROLLOUTS = List.of(
            "no rollout", "rollout for 50 %", "rollout for 50 % with a label", "the same, subjects with three labels");
    private static final int WARMUPS = 3;

    @Override
    public List<Row> run(Scale scale) throws RunnerException {
        Jmh jmh = Jmh.runShort(SubjectBenchmark.class, scale, 1, WARMUPS);
        return IntStream.range(0, ROLLOUTS.size())
                .mapToObj(rollout -> row(jmh, rollout))
                .toList();
    }

    private static Row row(Jmh jmh, int rollout) {
        double ratio = jmh.ownNanos("forSubject", ROLLOUT, rollout) / jmh.ownNanos("plain", ROLLOUT, rollout);
        return new Row(
                "Setting.get(subject), " + ROLLOUTS.get(rollout),
                jmh.ownText("forSubject", ROLLOUT, rollout) + ", ratio " + Spread.text(ratio, "%.2f"),
                "get() " + jmh.ownText("plain", ROLLOUT, rollout));
    }
}
