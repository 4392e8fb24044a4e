package dev.confab.openfeature;

import dev.confab.settings.Subject;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.exceptions.InvalidContextError;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the subject of one evaluation context. Used once, by one thread. */
final class Subjects {

    /** How many values a context may have, with those in its lists and structures. That also limits their depth. */
    static final int VALUES_MAX = 1_000;

    /** How many zeros the exponent of a number may stand for. */
    private static final int SCALE_MAX = 1_000;

    private Subject subject;
    private int values;

    private Subjects(@Nullable String id) {
        this.subject = id == null || id.isEmpty() ? Subject.anonymous() : Subject.of(id);
    }

    /** @throws InvalidContextError if it exceeds a limit */
    static Subject of(@Nullable EvaluationContext context) {
        if (context == null) {
            return Subject.anonymous();
        }
        Subjects labels = new Subjects(context.getTargetingKey());
        context.asUnmodifiableMap().forEach((name, value) -> {
            if (!EvaluationContext.TARGETING_KEY.equals(name)) {
                labels.add(name, value);
            }
        });
        return labels.subject;
    }

    private void add(String name, @Nullable Value value) {
        if (++values > VALUES_MAX) {
            throw new InvalidContextError("the evaluation context has more than " + VALUES_MAX
                    + " values; pass only the attributes that rules use");
        }
        Object content = value == null ? null : value.asObject();
        if (content instanceof List<?> items) {
            items.forEach(item -> add(name, (Value) item));
        } else if (content instanceof Structure structure) {
            structure.asUnmodifiableMap().forEach((inner, each) -> add(name + "." + inner, each));
        } else if (content instanceof Instant instant) {
            subject = subject.with(name, Long.toString(instant.getEpochSecond())); // rules compare only numbers
        } else if (content instanceof Number number) {
            addNumber(name, number);
        } else if (content != null) {
            subject = subject.with(name, content.toString());
        }
    }

    /** Rules compare texts, so 3.0 must be 3, and 1.0E7 must be 10000000. */
    private void addNumber(String name, Number number) {
        if ((number instanceof Double || number instanceof Float) && !Double.isFinite(number.doubleValue())) {
            return;
        }
        BigDecimal decimal = new BigDecimal(number.toString()).stripTrailingZeros();
        if (decimal.scale() > SCALE_MAX || decimal.scale() < -SCALE_MAX) {
            throw new InvalidContextError(
                    "the attribute " + name + " has more than " + SCALE_MAX + " digits; round it, or pass a string");
        }
        subject = subject.with(name, decimal.toPlainString());
    }
}
