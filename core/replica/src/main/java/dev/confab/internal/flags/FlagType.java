package dev.confab.internal.flags;

import dev.confab.settings.ValueType;
import java.util.List;
import java.util.regex.Pattern;

/** The type that a flag's values suggest, for callers that name none. */
public enum FlagType {
    BOOLEAN,
    /** Each value is a number as JSON writes it, without quotes. */
    NUMBER,
    STRING;

    private static final Pattern JSON_NUMBER = Pattern.compile("-?(?:0|[1-9]\\d*)(?:\\.\\d+)?(?:[eE][+-]?\\d+)?");

    static FlagType of(List<Rule> rules) {
        List<Token> values = rules.stream()
                .flatMap(rule -> rule.shares().stream())
                .map(Rule.Share::value)
                .toList();
        if (values.stream().allMatch(FlagType::isNumber)) {
            return NUMBER;
        }
        return values.stream().allMatch(FlagType::isBoolean) ? BOOLEAN : STRING;
    }

    private static boolean isNumber(Token value) {
        return value.kind() != Token.Kind.QUOTED
                && JSON_NUMBER.matcher(value.text()).matches();
    }

    private static boolean isBoolean(Token value) {
        try {
            ValueType.of(Boolean.class).decode(value.text());
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
