package dev.confab.cli.types;

import dev.confab.internal.format.ScalarType;
import dev.confab.internal.format.TypedValue;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.text.NameList;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The one warning of an import about keys whose type an agent would change. It shows no value. */
final class TypeWarning {
    static final int KEYS_PER_CAUSE_MAX = 200;

    private enum Cause {
        NO_RULE("an agent would write another type; add --keep-types to keep that of the file"),
        QUOTED("an agent would drop the quotes; add --keep-types if it must stay text,"
                + " but not for a file of confab export, which quotes everything"),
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

    /** For an import without rules. Empty if no key needs it. */
    static Optional<String> of(List<TypedValue> values, LayerSchemas stored) {
        return of(
                values,
                value -> causeOf(value, stored, value.type() == ScalarType.TEXT ? Cause.QUOTED : Cause.NO_RULE));
    }

    /** For {@code --keep-types}. Such a file is meant for an agent, so dots in names matter too. */
    static Optional<String> ofKeptTypes(List<TypedValue> values, LayerSchemas after) {
        Cause ofLoss = after.own().rules().size() < Schema.RULES_MAX ? Cause.OTHER_RULE : Cause.SCHEMA_FULL;
        return of(
                values,
                value -> causeOf(value, after, ofLoss)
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
                        .map(group ->
                                NameList.of(group.getValue(), KEYS_PER_CAUSE_MAX) + " (" + group.getKey().text + ")")
                        .collect(Collectors.joining("; ", "the meaning of these keys depends on the reader: ", "")));
    }

    /** @param ofLoss the cause if a rule could keep the type, but none of these does */
    private static Optional<Cause> causeOf(TypedValue value, LayerSchemas schemas, Cause ofLoss) {
        return switch (value.type()) {
            case YAML_NOTATION -> Optional.empty(); // the file's own check names it, in plans too
            case NULL, EMPTY_MAP -> Optional.of(Cause.NO_VALUE);
            default -> schemas.keeps(value) ? Optional.empty() : Optional.of(ofLoss);
        };
    }
}
