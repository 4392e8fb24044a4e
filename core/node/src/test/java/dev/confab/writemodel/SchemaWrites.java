package dev.confab.writemodel;

import dev.confab.schema.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Writes of rules. Each rule is a regular expression, which the writing node checks, not the voters. */
final class SchemaWrites {

    private SchemaWrites() {}

    static Write set(Draw draw) {
        String key = draw.key();
        return new Write(by -> by.schema(draw.namespace).set(rule(key)), context -> {
            Set<String> keys = new HashSet<>(context.now().ruledKeys);
            keys.add(key);
            return context.now().rule(keys);
        });
    }

    static Write remove(Draw draw) {
        String key = draw.key();
        return new Write(
                by -> by.schema(draw.namespace).remove(key),
                context -> Ending.committedIf(context.now().ruledKeys.remove(key)));
    }

    static Write replace(Draw draw) {
        List<String> keys = draw.oneOf(List.of(List.of(), List.of("a"), List.of("b"), Draw.KEYS));
        Rule[] rules = keys.stream().map(SchemaWrites::rule).toArray(Rule[]::new);
        return new Write(
                by -> by.schema(draw.namespace).replace(rules),
                context -> context.now().rule(Set.copyOf(keys)));
    }

    private static Rule rule(String key) {
        return Rule.of(key).regex(Content.REGEX).build();
    }
}
