package dev.confab.internal.spring.source;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySourcesPropertyResolver;

/** Resolves placeholders with the syntax of the running Spring. Its helper for that has other constructors in each version. */
final class Placeholders {

    /** Names a placeholder that only ever has its default, a dollar. */
    static final String DOLLAR_NAME = "confab.dollar";

    /** Confab's escape, and backslashes that Spring would take for its own. */
    private static final Pattern ESCAPES = Pattern.compile("\\$\\$\\{|(?<!\\\\)\\\\++(?=\\$\\$?\\{)");

    private Placeholders() {}

    /** Returns the text from which Spring gets what settings get from that value. Spring 6.1 has no escape, so defaults stand in for one. */
    static String forSpring(String value) {
        return !value.contains("${")
                ? value
                : ESCAPES.matcher(value)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                found.group().equals("$${")
                                        ? "${" + DOLLAR_NAME + ":$}{"
                                        : "${confab.backslash:" + found.group() + "}"));
    }

    /** A placeholder that has neither a value nor a default stays. */
    static String resolve(String text, Function<String, @Nullable String> values) {
        return resolver(values).resolvePlaceholders(text);
    }

    /** Throws an {@link IllegalArgumentException} for such a placeholder. */
    static String resolveAll(String text, Function<String, @Nullable String> values) {
        return resolver(values).resolveRequiredPlaceholders(text);
    }

    private static PropertySourcesPropertyResolver resolver(Function<String, @Nullable String> values) {
        MutablePropertySources sources = new MutablePropertySources();
        sources.addFirst(new PropertySource<Object>("placeholders") {
            @Override
            public @Nullable Object getProperty(String name) {
                return values.apply(name);
            }
        });
        return new PropertySourcesPropertyResolver(sources);
    }
}
