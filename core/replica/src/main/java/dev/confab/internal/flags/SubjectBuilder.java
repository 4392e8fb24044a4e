package dev.confab.internal.flags;

import dev.confab.settings.Subject;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes the subject of an evaluation context of OpenFeature, from its SDK or from JSON. Used once, by one thread. */
public final class SubjectBuilder {

    /** The attribute that has the id. */
    public static final String TARGETING_KEY = "targetingKey";

    /** How many values a context may have, with those in its lists and structures. That also limits their depth. */
    public static final int VALUES_MAX = 1_000;

    /** How many zeros the exponent of a number may stand for. */
    private static final int SCALE_MAX = 1_000;

    private final Function<Object, @Nullable Object> unwrap;
    private final long charsMax;
    private Subject subject = Subject.anonymous();
    private int values;
    private long chars;

    /**
     * @param unwrap turns a value into a list, a map, an instant, a number, or anything whose text counts
     * @param charsMax of the names and values of all labels together
     */
    public SubjectBuilder(Function<Object, @Nullable Object> unwrap, long charsMax) {
        this.unwrap = unwrap;
        this.charsMax = charsMax;
    }

    /** Returns the subject, or throws an {@link IllegalArgumentException} if the attributes exceed a limit. */
    public Subject build(@Nullable String id, Map<?, ?> attributes) {
        if (id != null && !id.isEmpty()) {
            subject = Subject.of(id);
        }
        attributes.forEach((name, value) -> {
            if (!TARGETING_KEY.equals(name)) {
                add(String.valueOf(name), value);
            }
        });
        return subject;
    }

    private void add(String name, @Nullable Object value) {
        if (++values > VALUES_MAX) {
            throw tooLarge(VALUES_MAX + " values");
        }
        count(name);
        Object content = value == null ? null : unwrap.apply(value);
        if (content instanceof List<?> items) {
            items.forEach(item -> add(name, item));
        } else if (content instanceof Map<?, ?> members) {
            members.forEach((inner, each) -> add(name + "." + inner, each));
        } else if (content instanceof Instant instant) {
            addLabel(name, Long.toString(instant.getEpochSecond())); // rules compare only numbers
        } else if (content instanceof Number number) {
            addNumber(name, number);
        } else if (content != null) {
            addLabel(name, content.toString());
        }
    }

    /** Rules compare texts, so 3.0 must be 3, and 1.0E7 must be 10000000. */
    private void addNumber(String name, Number number) {
        if ((number instanceof Double || number instanceof Float) && !Double.isFinite(number.doubleValue())) {
            return;
        }
        BigDecimal decimal = new BigDecimal(number.toString()).stripTrailingZeros();
        if (decimal.scale() > SCALE_MAX || decimal.scale() < -SCALE_MAX) {
            throw new IllegalArgumentException(
                    "the attribute " + name + " has more than " + SCALE_MAX + " digits; round it, or pass a string");
        }
        addLabel(name, decimal.toPlainString());
    }

    private void addLabel(String name, String text) {
        count(text);
        subject = subject.with(name, text);
    }

    private void count(String text) {
        chars += text.length();
        if (chars > charsMax) {
            throw tooLarge(charsMax + " characters in its labels");
        }
    }

    private static IllegalArgumentException tooLarge(String limit) {
        return new IllegalArgumentException(
                "the evaluation context has more than " + limit + "; pass only the attributes that rules use");
    }
}
