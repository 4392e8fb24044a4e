package dev.confab.cli.write;

import dev.confab.cli.ConfabCommand;
import dev.confab.cli.DurationConverter;
import dev.confab.cli.ExitCode;
import dev.confab.cli.Failure;
import dev.confab.cli.Report;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.StepReport;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.options.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Stack;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --wait} of the commands that write. */
public final class WaitOption {

    private static final String DEFAULT = "30s";
    private static final Duration MAX = Duration.ofDays(1);

    @Option(
            names = "--wait",
            arity = "0..1",
            paramLabel = "TIME",
            preprocessor = OptionalTime.class,
            converter = BoundedTime.class,
            description = "Wait until the nodes have applied it, " + DEFAULT + " at most by default."
                    + " Exits with 1 if a node rejects a value, with 3 if the time is over.")
    private @Nullable Duration atMost;

    @Option(
            names = "--fail-on-vanished",
            description =
                    "As --wait, and exit with 3 if a node vanished within the last hour without leaving. For a step of a rollout it only waits.")
    private boolean failsOnVanished;

    /** Takes the next argument only if it is a time, so that {@code --wait} may stand before the namespace. */
    static final class OptionalTime implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            boolean isAttached = "=".equals(info.get("separator"));
            if (!isAttached && (rest.isEmpty() || Durations.find(rest.peek()).isEmpty())) {
                rest.push(DEFAULT);
            }
            return false;
        }
    }

    /** Refuses before the write a time that nobody means. */
    static final class BoundedTime implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            Duration time = new DurationConverter().convert(text);
            if (time.compareTo(MAX) > 0) {
                throw new TypeConversionException("the time must be at most 1d, was " + text);
            }
            return time;
        }
    }

    public boolean isGiven() {
        return time() != null;
    }

    private @Nullable Duration time() {
        return atMost == null && failsOnVanished ? new BoundedTime().convert(DEFAULT) : atMost;
    }

    /** Reports a write; with {@code --wait}, also what the nodes made of it. */
    Report report(ClusterClient cluster, Written written, Predicate<String> isWritten) {
        Duration time = time();
        return time == null || written.answer().setBy().isEmpty()
                ? written.report()
                : after(
                        cluster.program(),
                        written.report(),
                        rest -> AdoptionReport.await(cluster, written, isWritten, time)
                                .after(rest, failsOnVanished));
    }

    /** Waits for the write of one key even without {@code --wait}. The verdict gets the report, and what the applications made of that key. */
    public Report always(
            ClusterClient cluster,
            Written written,
            Report write,
            String key,
            BiFunction<Report, AdoptionReport, Report> verdict) {
        Duration time = atMost == null ? new BoundedTime().convert(DEFAULT) : atMost;
        return after(cluster.program(), write, rest -> {
            AdoptionReport adoption = AdoptionReport.await(cluster, written, key::equals, time);
            return verdict.apply(adoption.after(rest, failsOnVanished), adoption);
        });
    }

    /** Reports a write that asked for that step of a rollout; with {@code --wait}, also what its nodes made of the candidates. */
    public Report reportStep(ClusterClient cluster, Report report, String id, long step) {
        Duration time = time();
        return time == null
                ? report
                : after(
                        cluster.program(),
                        report,
                        rest -> StepReport.await(cluster, id, step, time).after(rest));
    }

    /** Whoever interrupts the wait, or loses the node during it, must know that it is written. */
    private static Report after(ConfabCommand program, Report write, UnaryOperator<Report> wait) {
        Report rest = program.isJson() ? write : Report.NOTHING;
        if (!program.isJson()) {
            program.print(write);
        }
        try {
            return wait.apply(rest);
        } catch (Problem e) {
            program.complain("the change is stored, but the nodes could not be asked: " + Failure.text(e));
            return new Report(ExitCode.NO_QUORUM, rest.text(), rest.complaint(), rest.json());
        }
    }
}
