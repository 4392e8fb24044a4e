package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.settings.Flag;
import dev.confab.settings.Subject;
import java.util.Arrays;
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

/** Reads of one flag on a node, for changing subjects. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init") // JMH sets the parameter, and calls start
public class FlagBenchmark {

    @Param
    public FlagWorkload workload;

    private Confab confab;
    private IntPredicate isOn;
    private int next;

    @Setup
    public void start() {
        confab = Confab.startInMemory();
        confab.map("web").put("flags.login", rules(workload)).join();
        Flag<Boolean> flag = confab.map("web").flag("login", Boolean.class, false);
        String[] ids = FlagWorkload.ids();
        String[] tiers = FlagWorkload.tiers();
        Subject[] subjects = new Subject[ids.length];
        Arrays.setAll(subjects, i -> Subject.of(ids[i]).with("tier", tiers[i]));
        isOn = workload == FlagWorkload.NEW_SUBJECT
                ? i -> flag.get(Subject.of(ids[i]).with("tier", tiers[i]))
                : i -> flag.get(subjects[i]);
        workload.check(isOn);
    }

    private static String rules(FlagWorkload workload) {
        return switch (workload) {
            case LABEL -> "true if tier = beta, staff; false";
            case SHARE -> "true for 10%; false";
            case NEW_SUBJECT -> "true if tier = beta, staff; true for 10%; false";
            case IDS -> "true if id = " + String.join(", ", FlagWorkload.listed()) + "; false";
        };
    }

    @TearDown
    public void stop() {
        confab.close();
    }

    @Benchmark
    public boolean read() {
        return isOn.test(next++ & FlagWorkload.SUBJECTS - 1);
    }
}
