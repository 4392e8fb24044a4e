package dev.confab.internal.spring.source;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySourcesPropertyResolver;

/** Resolves placeholders with the syntax of the running Spring. Its helper for that has other constructors in each version. */
final class Placeholders {

    private Placeholders() {}

    /** A placeholder that has neither a value nor a default stays. */
    static String resolve(String text, Function<String, @Nullable String> values) {
        MutablePropertySources sources = new MutablePropertySources();
        sources.addFirst(new PropertySource<Object>("placeholders") {
            @Override
            public @Nullable Object getProperty(String name) {
                return values.apply(name);
            }
        });
        return new PropertySourcesPropertyResolver(sources).resolvePlaceholders(text);
    }
}
