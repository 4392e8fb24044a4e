package dev.confab.cli.ofrep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.flags.SubjectBuilder;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.json.Numeral;
import dev.confab.settings.Subject;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the subject from the body of a request, {@code {"context": {"targetingKey": "ann", "tier": "beta"}}}. */
final class RequestBody {
    static final int BYTES_MAX = 16 * 1024;

    /** Each value repeats the name of its list or structure, so labels can exceed the size of the body. */
    static final int LABEL_CHARS_MAX = 64 * 1024;

    /** Longer numbers take quadratic time. */
    private static final Pattern NUMBER = Pattern.compile("[-\\d.]{1,100}(?:[eE][+-]?\\d{1,3})?");

    /** JSON has no instants, so providers send them as in RFC 3339. */
    private static final Pattern DATE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?(?:Z|[+-]\\d\\d:\\d\\d)");

    private RequestBody() {}

    /**
     * Providers may omit the targeting key, or the whole context.
     *
     * @throws IllegalArgumentException with a message that names nothing but parts of the body
     */
    static Subject subject(byte[] body) {
        Map<?, ?> members =
                body.length == 0 ? Map.of() : JsonObject.parse(text(body)).members();
        Object context = members.get("context");
        if (context == null && members.containsKey(SubjectBuilder.TARGETING_KEY)) {
            throw new IllegalArgumentException("put the targetingKey and the labels into a member named context");
        } else if (context == null) {
            return Subject.anonymous();
        }
        if (!(context instanceof Map<?, ?> attributes)) {
            throw new IllegalArgumentException("the context must be an object");
        }
        return new SubjectBuilder(RequestBody::unwrap, LABEL_CHARS_MAX)
                .build(id(attributes.get(SubjectBuilder.TARGETING_KEY)), attributes);
    }

    private static String text(byte[] body) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the body must be JSON in UTF-8, without compression", e);
        }
    }

    private static @Nullable String id(@Nullable Object value) {
        if (value == null) {
            return null;
        } else if (value instanceof String || value instanceof Numeral) {
            return value.toString();
        }
        throw new IllegalArgumentException(SubjectBuilder.TARGETING_KEY + " must be a string");
    }

    private static Object unwrap(Object value) {
        if (value instanceof Numeral number) {
            return decimal(number.text());
        }
        return value instanceof String text && DATE.matcher(text).matches() ? instantOrText(text) : value;
    }

    private static BigDecimal decimal(String text) {
        if (!NUMBER.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "a number may have 100 digits, and its exponent 3; round it, or pass a string");
        }
        return new BigDecimal(text);
    }

    private static Object instantOrText(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            return text;
        }
    }
}
