package dev.confab.internal.spring.source;

import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The text of a {@code @Value} or of another annotation, with placeholders, expressions, or both. Immutable. */
public record ValueExpression(String text) implements PropertyReader {

    /** As in {@code environment['k']} and {@code environment.getProperty('k', 'default')}. */
    private static final Pattern LOOKUP =
            Pattern.compile("\\benvironment\\s*(?:\\[|\\.\\w+\\()\\s*['\"]([^'\"]+)['\"]\\s*[\\],)]");

    private static final Pattern ENVIRONMENT = Pattern.compile("\\benvironment\\b");

    /** A quoted bean name, a literal, which is skipped, or a name that is not a member of something. */
    private static final Pattern ROOT = Pattern.compile("@'([^']+)'|'[^']*'|\"[^\"]*\"|(?<![\\w.])([A-Za-z_]\\w*)");

    @Override
    public Predicate<ConfigurationPropertyName> reads(PropertySnapshot properties) {
        return names(properties)::contains;
    }

    Set<ConfigurationPropertyName> names(PropertySnapshot properties) {
        Set<ConfigurationPropertyName> names = properties.namesIn(text);
        lookups(properties).forEach(names::add);
        return names;
    }

    /** Its value changes only with a property at or below one of these. Code that uses the environment or a bean gives the empty name. */
    public Stream<ConfigurationPropertyName> roots(PropertySnapshot properties) {
        String code = code(properties);
        return !code.isEmpty()
                        && (ENVIRONMENT.matcher(code).find()
                                || !beanNames(properties).isEmpty())
                ? Stream.of(ConfigurationPropertyName.EMPTY)
                : Stream.concat(properties.namesIn(text).stream(), properties.lookupsFor(text).stream());
    }

    /** An expression that computes the name of a property may read any. Items count because a bean rejects them in the place of a text. */
    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return changed.isMentionedIn(text)
                || changed.snapshot().lookupsFor(text).stream().anyMatch(changed::containsItemOf)
                || lookups(changed.snapshot()).anyMatch(changed::contains)
                || ENVIRONMENT
                        .matcher(LOOKUP.matcher(code(changed.snapshot())).replaceAll(""))
                        .find();
    }

    @Override
    public boolean differs(ConfigurationPropertyName name, PropertySnapshot before, PropertySnapshot now) {
        return !before.resolve(text).equals(now.resolve(text))
                || (lookups(now).anyMatch(name::equals) && PropertyReader.super.differs(name, before, now));
    }

    public boolean hasCode(PropertySnapshot properties) {
        return properties.resolve(text).contains("#{");
    }

    /** The names in it that may be those of beans, as in {@code #{@app.size}} and {@code #{app.size}}. */
    public Set<String> beanNames(PropertySnapshot properties) {
        return ROOT.matcher(code(properties))
                .results()
                .flatMap(found -> Stream.ofNullable(found.group(1) != null ? found.group(1) : found.group(2)))
                .collect(Collectors.toSet());
    }

    private Stream<ConfigurationPropertyName> lookups(PropertySnapshot properties) {
        return lookupsIn(code(properties)).map(ChangedProperties::nameOf);
    }

    /** The names that an expression looks up in the environment. */
    public static Stream<String> lookupsIn(String code) {
        return LOOKUP.matcher(code).results().map(found -> found.group(1));
    }

    /** Spring resolves placeholders first, so the value of a property may be an expression too. */
    private String code(PropertySnapshot properties) {
        String resolved = properties.resolve(text);
        int from = resolved.indexOf("#{");
        int to = resolved.lastIndexOf('}');
        return from < 0 || to < from ? "" : resolved.substring(from, to);
    }
}
