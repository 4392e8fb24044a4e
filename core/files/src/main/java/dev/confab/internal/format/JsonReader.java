package dev.confab.internal.format;

import dev.confab.format.FormatLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/**
 * Builds a tree from the tokens of Jackson, strictly: no comments, no duplicate names, nothing after the object. A number is its
 * digits as written, null the empty text. Confined to one thread.
 */
public final class JsonReader {

    private static final int NUMBER_CHARS_MAX = 1_000;
    private static final Pattern OPTIONS =
            Pattern.compile("(: enable `| \\(start marker|: maybe a | \\(not recognized).*", Pattern.DOTALL);

    private final SourceText source;
    private final JsonParser parser;
    private final Budget budget;

    private JsonReader(SourceText source, JsonParser parser) {
        this.source = source;
        this.parser = parser;
        this.budget = new Budget(source);
    }

    public static List<Document> read(SourceText source) {
        try (JsonParser parser = factory(source.limits()).createParser(ObjectReadContext.empty(), source.text())) {
            return List.of(Flattener.flatten(source, new JsonReader(source, parser).document()));
        } catch (JacksonException e) {
            throw source.failure(at(e.getLocation()), "expected JSON, found: " + problem(e));
        }
    }

    /**
     * Jackson repeats a bare word, which may be a secret that somebody forgot to quote, and names its own options, which are none of
     * ours.
     */
    private static String problem(JacksonException e) {
        String message = e.getOriginalMessage();
        if (message.startsWith("Unrecognized token") || message.startsWith("Non-standard token")) {
            return "a bare word where a value belongs";
        }
        if (message.startsWith("Unexpected character ('/'") || message.startsWith("Unexpected character ('#'")) {
            return "a comment, which JSON does not have; remove it";
        }
        if (message.startsWith("Unexpected character ('}'") && message.contains("property name")
                || message.startsWith("Unexpected character (']'")) {
            return "nothing after a comma or a colon";
        }
        return OPTIONS.matcher(message).replaceFirst("");
    }

    private static JsonFactory factory(FormatLimits limits) {
        StreamReadConstraints constraints = StreamReadConstraints.builder()
                .maxNestingDepth(limits.nestingMax() + 1) // ours is counted first and says where
                .maxNameLength(limits.fileBytesMax())
                .maxStringLength(limits.fileBytesMax())
                .maxNumberLength(NUMBER_CHARS_MAX)
                .build();
        return JsonFactory.builder().streamReadConstraints(constraints).build();
    }

    private Mapping document() {
        JsonToken first = parser.nextToken();
        if (first != JsonToken.START_OBJECT) {
            throw source.failure(here(), "expected an object at the top, found " + (first == null ? "nothing" : first));
        }
        Mapping mapping = mapping(here());
        if (parser.nextToken() != null) {
            throw source.failure(here(), "expected the end after the object, found more");
        }
        return mapping;
    }

    private Tree tree(JsonToken token) {
        Position at = here();
        if (token == JsonToken.START_OBJECT) {
            return mapping(at);
        }
        if (token == JsonToken.START_ARRAY) {
            return sequence(at);
        }
        budget.key(at);
        int start = (int) parser.currentTokenLocation().getCharOffset();
        String text = parser.getString();
        int end = token == JsonToken.VALUE_STRING
                ? (int) parser.currentLocation().getCharOffset()
                : start + text.length();
        return source.scalar(token == JsonToken.VALUE_NULL ? "" : text, at, new Span(start, end))
                .withType(type(token));
    }

    private static ScalarType type(JsonToken token) {
        return switch (token) {
            case VALUE_TRUE, VALUE_FALSE -> ScalarType.BOOLEAN;
            case VALUE_NUMBER_INT -> ScalarType.INTEGER;
            case VALUE_NUMBER_FLOAT -> ScalarType.DECIMAL;
            case VALUE_NULL -> ScalarType.NULL;
            default -> ScalarType.TEXT;
        };
    }

    private Mapping mapping(Position at) {
        budget.enter(at);
        Map<String, Tree> entries = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            Position nameAt = here();
            String name = source.wellFormed(parser.currentName(), nameAt);
            if (entries.containsKey(name)) {
                throw source.failure(nameAt, "expected each key once, found " + name + " again");
            }
            entries.put(name, tree(parser.nextToken()));
        }
        if (entries.isEmpty()) {
            budget.key(at);
        }
        budget.leave();
        return new Mapping(entries, at);
    }

    private Sequence sequence(Position at) {
        budget.enter(at);
        List<Tree> elements = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            elements.add(tree(token));
        }
        if (elements.isEmpty()) {
            budget.key(at);
        }
        budget.leave();
        return new Sequence(elements, at);
    }

    private Position here() {
        return at(parser.currentTokenLocation());
    }

    private static Position at(@Nullable TokenStreamLocation location) {
        if (location == null || location.getLineNr() < 1 || location.getColumnNr() < 1) {
            return Position.START;
        }
        return new Position(location.getLineNr(), location.getColumnNr());
    }
}
