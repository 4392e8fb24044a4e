package dev.confab.internal.state.rollout;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.codec.FieldReader;
import dev.confab.internal.state.codec.FieldWriter;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rollouts and candidates as the values of reserved keys. All readers throw {@link MalformedException} for any other text. */
public final class RolloutText {

    /** The most that a text in a command may have. Voters cannot read a longer one. */
    public static final int BYTES_MAX = 64 * 1024;

    private static final long FORMAT = 1;
    private static final String PUT = "=";
    private static final String REMOVE = "-";

    /** Marks a count that stands for a label. Older releases read {@code +2} as 2. */
    private static final String LABEL = "+";

    private RolloutText() {}

    /** The text of a candidate; null stands for a removal. */
    static String ofCandidate(@Nullable String value) {
        return value == null ? REMOVE : PUT + value;
    }

    /** The value of a candidate; null for a removal. */
    public static @Nullable String candidate(String text) {
        return text.startsWith(PUT) ? text.substring(PUT.length()) : null;
    }

    static String of(RolloutRecord rollout) {
        Cause cause = rollout.cause();
        RolloutProgress progress = rollout.progress();
        FieldWriter writer =
                new FieldWriter().number(FORMAT).number(rollout.started().toEpochMilli());
        writer.text(cause.author())
                .text(cause.node())
                .text(cause.reason())
                .text(of(rollout.plan(), storedSteps(rollout.plan())));
        writeList(writer, rollout.namespaces());
        writer.text(progress.phase().name()).number(progress.step()).number(progress.requestedStep());
        return writer.text(of(progress.admission())).text(progress.note()).done();
    }

    private static List<String> storedSteps(RolloutPlan plan) {
        List<Step> sizes = RolloutPlan.withCountsForLabels(plan.steps());
        return IntStream.range(0, sizes.size())
                .mapToObj(i -> (plan.steps().get(i).label().isPresent() ? LABEL : "") + sizes.get(i))
                .toList();
    }

    /** The labels of the steps, which are stored beside the record. */
    static String ofLabels(RolloutPlan plan) {
        FieldWriter writer = new FieldWriter();
        writeList(writer, plan.labelSteps());
        return writer.done();
    }

    public static List<String> labels(String text) {
        return read(text, RolloutText::readList);
    }

    /** Reads a record without its labels, as the audit has it. They appear as {@code label=1} and so on. */
    public static RolloutRecord rollout(String id, long revision, String text) {
        return rollout(id, revision, text, null);
    }

    static RolloutRecord rollout(String id, long revision, String text, @Nullable String labels) {
        return read(text, reader -> {
            long format = reader.number();
            if (format != FORMAT) {
                throw new MalformedException("a rollout must be of format " + FORMAT + ", was " + format);
            }
            Instant started = Instant.ofEpochMilli(reader.number());
            Cause cause = new Cause(reader.requiredText(), reader.requiredText(), reader.requiredText());
            RolloutPlan plan = plan(reader.requiredText(), stored -> withLabels(stored, labels));
            return new RolloutRecord(id, revision, started, cause, plan, readList(reader), readProgress(reader));
        });
    }

    private static List<String> withLabels(List<String> stored, @Nullable String labels) {
        List<String> steps = new ArrayList<>(stored);
        if (steps.removeIf(step -> step.startsWith(LABEL))) {
            steps.addAll(
                    labels != null
                            ? labels(labels)
                            : IntStream.rangeClosed(1, stored.size() - steps.size())
                                    .mapToObj(number -> "label=" + number)
                                    .toList());
        }
        return steps;
    }

    private static RolloutProgress readProgress(FieldReader reader) {
        return new RolloutProgress(
                RolloutPhase.valueOf(reader.requiredText()),
                readInt(reader),
                readInt(reader),
                admission(reader.requiredText()),
                reader.requiredText());
    }

    public static String of(RolloutPlan plan) {
        return of(plan, plan.steps());
    }

    private static String of(RolloutPlan plan, List<?> steps) {
        Audience audience = plan.audience();
        FieldWriter writer = new FieldWriter()
                .number(audience.isForRequests() ? 1 : 0)
                .number(audience.labels().size());
        audience.labels().forEach((name, value) -> writer.text(name).text(value));
        writeList(writer, steps);
        return writer.number(plan.observation().toMillis()).done();
    }

    public static RolloutPlan plan(String text) {
        return plan(text, UnaryOperator.identity());
    }

    private static RolloutPlan plan(String text, UnaryOperator<List<String>> stepTexts) {
        return read(text, reader -> {
            Audience audience = reader.number() == 1 ? Audience.requests() : Audience.nodes();
            for (long left = reader.number(); left > 0; left--) {
                audience = audience.label(reader.requiredText(), reader.requiredText());
            }
            List<Step> steps =
                    stepTexts.apply(readList(reader)).stream().map(Step::parse).toList();
            return new RolloutPlan(audience, steps, Duration.ofMillis(reader.number()));
        });
    }

    public static String of(Admission admission) {
        FieldWriter writer = new FieldWriter().number(admission.threshold());
        writeList(writer, admission.admitted());
        writeList(writer, admission.excluded());
        return writer.number(admission.nodes()).done();
    }

    public static Admission admission(String text) {
        return read(
                text, reader -> new Admission(reader.number(), readList(reader), readList(reader), readInt(reader)));
    }

    private static <T> T read(String text, Function<FieldReader, T> fields) {
        FieldReader reader = new FieldReader(text);
        try {
            T value = fields.apply(reader);
            reader.expectEnd();
            return value;
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }

    private static int readInt(FieldReader reader) {
        return Math.toIntExact(reader.number());
    }

    private static void writeList(FieldWriter writer, List<?> elements) {
        writer.number(elements.size());
        elements.forEach(element -> writer.text(element.toString()));
    }

    private static List<String> readList(FieldReader reader) {
        List<String> texts = new ArrayList<>();
        for (long left = reader.number(); left > 0; left--) {
            texts.add(reader.requiredText());
        }
        return texts;
    }
}
