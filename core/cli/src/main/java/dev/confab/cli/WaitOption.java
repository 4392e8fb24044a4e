package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.RolloutControl;
import dev.confab.model.Outcome;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.PendingRestarts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --wait} of the commands that write. */
final class WaitOption {

    private static final String DEFAULT = "30s";
    private static final Duration MAX = Duration.ofDays(1);

    @Option(
            names = "--wait",
            arity = "0..1",
            paramLabel = "TIME",
            preprocessor = OptionalTime.class,
            converter = BoundedTime.class,
            description = "Wait until the nodes have applied it, " + DEFAULT + " at most by default."
                    + " Ends with 1 if a node rejects a value, with 3 if the time is over.")
    private @Nullable Duration atMost;

    /** Takes the next argument only if it is a time, so that {@code --wait} may stand before the namespace. */
    static final class OptionalTime implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            boolean isAttached = "=".equals(info.get("separator"));
            if (!isAttached
                    && (rest.isEmpty() || DurationConverter.find(rest.peek()).isEmpty())) {
                rest.push(DEFAULT);
            }
            return false;
        }
    }

    /** Refuses before the write what {@link Confab#awaitApplied} would refuse after it. */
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

    boolean isGiven() {
        return atMost != null;
    }

    /** Reports a write; with {@code --wait}, also what the nodes made of it. */
    Report report(Confab confab, ConfabCommand program, Written written) {
        Report report = Report.of(confab, written.namespaces(), written.outcome());
        Duration time = atMost;
        if (time == null || written.outcome() instanceof Outcome.Conflict) {
            return report;
        }
        List<CompletableFuture<Adoption>> asked = written.revisions(confab).stream()
                .map(revision -> confab.awaitApplied(revision, 1, time))
                .toList();
        if (asked.isEmpty()) {
            return report;
        }
        Report rest = printEarly(program, report);
        List<Adoption> adoptions = asked.stream().map(ClusterCommand::await).toList();
        List<PendingRestarts.Key> restarts = ClusterCommand.await(confab.pendingRestarts()).keys().stream()
                .filter(key -> written.namespaces().contains(key.namespace()))
                .toList();
        return AdoptionReport.of(adoptions, restarts).after(rest);
    }

    /** Reports a write that asked for that step of a rollout; with {@code --wait}, also what its nodes made of the candidates. */
    Report reportStep(ConfabCommand program, Report report, RolloutControl rollout, int step) {
        Duration time = atMost;
        if (time == null) {
            return report;
        }
        Report rest = printEarly(program, report);
        return StepReport.await(rollout, step, time).after(rest);
    }

    /** Whoever interrupts the wait must know that it is written. Returns what is left to print. */
    private static Report printEarly(ConfabCommand program, Report report) {
        if (program.isJson()) {
            return report;
        }
        program.print(report);
        return Report.NOTHING;
    }
}
