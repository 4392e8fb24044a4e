package dev.confab.benchmarks;

import dev.confab.rollout.Audience;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Reads for a request beside plain reads of the same 1,000 settings, in random order and for changing subjects. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
public class SubjectBenchmark {

    private static final int SUBJECTS = 256;

    /**
     * 0: no rollout. 1: all keys are in one for half of the requests. 2: for half of those with a label, which all have. 3: the same, but
     * subjects have three labels, and half of them that one.
     */
    @Param({"0", "1", "2", "3"})
    public int rollout;

    private final Subject[] subjects = new Subject[SUBJECTS];
    private Setting<String>[] settings;
    private SettingKeys keys;
    private int next;

    @Setup
    public void start() {
        String[] names = Data.keys(Data.KEYS);
        keys = SettingKeys.start(names, 0);
        settings = keys.handles(Data.lookups(names));
        Arrays.setAll(subjects, this::subject);
        if (rollout > 0) {
            keys.rollOut(
                    rollout == 1 ? Audience.requests() : Audience.requests().label("tier", "beta"));
        }
        System.gc(); // settings live long: they are measured where the collector leaves them
    }

    private Subject subject(int id) {
        return rollout < 3
                ? Subject.of(id).with("tier", "beta")
                : Subject.of(id)
                        .with("tier", id % 2 == 0 ? "beta" : "free")
                        .with("region", "eu")
                        .with("plan", "pro");
    }

    @TearDown
    public void stop() {
        keys.close();
    }

    @Benchmark
    public String plain() {
        return settings[next++ & settings.length - 1].get();
    }

    @Benchmark
    public String forSubject() {
        return settings[next++ & settings.length - 1].get(subjects[next & SUBJECTS - 1]);
    }
}
