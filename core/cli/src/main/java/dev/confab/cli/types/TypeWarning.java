package dev.confab.cli.types;

import dev.confab.internal.format.ScalarType;
import dev.confab.internal.format.TypedValue;
import dev.confab.internal.schema.Schema;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The one warning of an import about keys whose meaning depends on the reader. It shows no value. */
final class TypeWarning {

    private enum Cause {
        NO_RULE("an agent would write another type; add --keep-types to keep that of the file"),
        NOTATION("stored as text, which Spring Boot or another YAML parser would have converted;"
                + " write true, false or a plain decimal number, or quote it"),
        NO_VALUE("null and {} become the empty text; remove the key, or write \"\" or []"),
        DOTTED_NAME("an agent would nest the name at its dots; to keep them, write it as \"[a.b]\""),
        OTHER_RULE("an agent would write another type, and --keep-types can add no rule for it;"
                + " change the file, or the rules with confab schema set"),
        SCHEMA_FULL("an agent would write another type, and a schema has at most " + Schema.RULES_MAX
                + " rules; remove one, and set one for a pattern with confab schema set");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    private TypeWarning() {}

    /**
     * For an import without rules. Empty if no key needs it.
     *
     * @param best the schemas after an import with {@code --keep-types}
     */
    static Optional<String> of(List<TypedValue> values, LayerSchemas stored, LayerSchemas best) {
        return of(values, value -> causeOf(value, stored, best));
    }

    /** For {@code --keep-types}. Such a file is meant for an agent, so dots in names matter too. */
    static Optional<String> ofKeptTypes(List<TypedValue> values, LayerSchemas after) {
        return of(
                values,
                value -> causeOf(value, after, after)
                        .or(() -> value.hasDottedName() ? Optional.of(Cause.DOTTED_NAME) : Optional.empty()));
    }

    private static Optional<String> of(List<TypedValue> values, Function<TypedValue, Optional<Cause>> causes) {
        Map<Cause, List<String>> keys = new EnumMap<>(Cause.class);
        for (TypedValue value : values) {
            causes.apply(value)
                    .ifPresent(cause -> keys.computeIfAbsent(cause, any -> new ArrayList<>())
                            .add(value.key()));
        }
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(keys.entrySet().stream()
                        .map(group -> String.join(", ", group.getValue()) + " (" + group.getKey().text + ")")
                        .collect(Collectors.joining("; ", "the meaning of these keys depends on the reader: ", "")));
    }

    private static Optional<Cause> causeOf(TypedValue value, LayerSchemas actual, LayerSchemas best) {
        if (value.type() == ScalarType.YAML_NOTATION) {
            return Optional.of(Cause.NOTATION);
        } else if (value.type() == ScalarType.NULL || value.type() == ScalarType.EMPTY_MAP) {
            return Optional.of(Cause.NO_VALUE);
        } else if (actual.keeps(value)) {
            return Optional.empty();
        } else if (best.keeps(value)) {
            return Optional.of(Cause.NO_RULE);
        }
        return Optional.of(best.own().rules().size() < Schema.RULES_MAX ? Cause.OTHER_RULE : Cause.SCHEMA_FULL);
    }
}
