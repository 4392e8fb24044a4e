package dev.confab.internal.format;

import dev.confab.format.ConfigFormatException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** What a YAML scalar means to us: nothing at all, a name, an index, or its text as written. */
final class YamlTags {

    private static final String PREFIX = "tag:yaml.org,2002:";
    private static final Set<String> TEXT_TAGS = Set.of("!", PREFIX + "str");
    private static final Set<String> TYPED_TAGS =
            Set.of(PREFIX + "int", PREFIX + "float", PREFIX + "bool", PREFIX + "null", PREFIX + "timestamp");
    private static final Set<String> COLLECTION_TAGS = Set.of("!", PREFIX + "map", PREFIX + "seq");

    private static final Pattern STANDARD_TAG = Pattern.compile(Pattern.quote(PREFIX)
            + "(?:binary|bool|float|int|map|merge|null|omap|pairs|seq|set|str|timestamp|value|yaml)");
    private static final Pattern NULL = Pattern.compile("~|null|Null|NULL|");
    private static final Pattern ODD_KEY =
            Pattern.compile(String.format(Locale.ROOT, "^[%1$s]|[%1$s]$", CodePoint.FALSE_SPACES));

    /** With a false space at an end, or one without which it would be an entry of a map or a list. */
    private static final Pattern ODD_VALUE = Pattern.compile(String.format(
            Locale.ROOT, "^[%1$s]|[%1$s]$|^(?:-|[^\\s:]+:)[%2$s]", CodePoint.NO_BREAK_SPACES, CodePoint.FALSE_SPACES));

    private YamlTags() {}

    /** The text of a value; null is the empty text, as in Spring Boot. */
    static String text(SourceText source, ScalarEvent scalar) {
        checkScalar(source, scalar);
        requireNoMatch(source, scalar, ODD_VALUE);
        return isNull(scalar) ? "" : scalar.getValue();
    }

    /**
     * The text of a key as written. {@code 404} and {@code "404"} are the same, as in JSON; Spring Boot has brackets around the first,
     * which would make it an element of a list.
     */
    static String name(SourceText source, ScalarEvent scalar) {
        checkScalar(source, scalar);
        requireNoMatch(source, scalar, ODD_KEY);
        requireNoMatch(source, scalar, ODD_VALUE);
        return scalar.getValue();
    }

    static ScalarType type(ScalarEvent scalar) {
        if (isNull(scalar)) {
            return ScalarType.NULL;
        } else if (scalar.getTag().map(TEXT_TAGS::contains).orElse(!scalar.isPlain())) {
            return ScalarType.TEXT;
        }
        ScalarType type = ScalarType.ofPlainYaml(scalar.getValue());
        return type == ScalarType.TEXT && scalar.getTag().isPresent() ? ScalarType.YAML_NOTATION : type;
    }

    static boolean isMerge(Event key) {
        return key instanceof ScalarEvent scalar
                && scalar.getValue().equals("<<")
                && scalar.getTag().map((PREFIX + "merge")::equals).orElse(scalar.isPlain());
    }

    static void checkCollection(SourceText source, CollectionStartEvent start) {
        String tag = start.getTag().orElse("!");
        if (!COLLECTION_TAGS.contains(tag)) {
            throw unknown(source, start, tag);
        }
    }

    private static void checkScalar(SourceText source, ScalarEvent scalar) {
        String tag = scalar.getTag().orElse("!");
        if (!TEXT_TAGS.contains(tag) && !TYPED_TAGS.contains(tag)) {
            throw unknown(source, scalar, tag);
        }
    }

    private static void requireNoMatch(SourceText source, ScalarEvent scalar, Pattern odd) {
        if (scalar.isPlain() && odd.matcher(scalar.getValue()).find()) {
            throw YamlEvents.falseSpace(source, YamlEvents.at(scalar));
        }
    }

    private static boolean isNull(ScalarEvent scalar) {
        return scalar.getTag()
                .map((PREFIX + "null")::equals)
                .orElseGet(() ->
                        scalar.isPlain() && NULL.matcher(scalar.getValue()).matches());
    }

    private static ConfigFormatException unknown(SourceText source, Event event, String tag) {
        // Any other may be a password that lacks its quotes.
        String found =
                STANDARD_TAG.matcher(tag).matches() ? "the tag " + tag : "a tag; quote a value that begins with !";
        return source.failure(YamlEvents.at(event), "expected text, a number, a map or a list, found " + found);
    }
}
