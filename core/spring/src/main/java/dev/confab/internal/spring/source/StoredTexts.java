package dev.confab.internal.spring.source;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.PropertySource;
import org.springframework.expression.ParserContext;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/** Resolves the placeholders of a {@code @Value} before Spring does, and {@linkplain MarkedText marks} what comes from Confab. Thread-safe. */
public record StoredTexts(ConfabPropertySource source, Iterable<PropertySource<?>> sources) {

    /** Returns the text itself if it has nothing from Confab. */
    public String mark(String text) {
        String marked = text.contains("${") ? source.at(source.values(), () -> resolve(text)) : text;
        return MarkedText.isMarked(marked) ? MarkedText.SIGNATURE + marked : text;
    }

    /**
     * Whether Spring would run a part of a value as code, if it got that text without marks.
     *
     * @throws org.springframework.expression.ParseException if Spring could not even parse it
     */
    public boolean bringsCode(String text) {
        String signed = mark(text);
        if (signed.equals(text)) {
            return false;
        }
        MarkedText marked = new MarkedText(signed);
        new SpelExpressionParser().parseExpression(marked.plain(), ParserContext.TEMPLATE_EXPRESSION);
        try {
            return !marked.template().equals(marked.plain());
        } catch (MarkedText.NoLiteralException e) {
            return true;
        }
    }

    /** What is left of placeholders is text, unless one has no value here: another configurer may know it, or Spring says so. */
    private String resolve(String text) {
        Function<String, @Nullable String> values = name -> lookUp(new MarkedText(name).plain());
        try {
            return Placeholders.resolveAll(text, values).replace("${", MarkedText.DOLLAR + "{");
        } catch (IllegalArgumentException e) {
            return Placeholders.resolve(text, values);
        }
    }

    private @Nullable String lookUp(String name) {
        if (name.equals(Placeholders.DOLLAR_NAME)) {
            return MarkedText.DOLLAR;
        }
        for (PropertySource<?> each : sources) {
            Object value = each.getProperty(name);
            if (value != null) {
                return ownerOf(each, name).equals(ConfabPropertySource.NAME)
                        ? MarkedText.mark(value.toString())
                        : value.toString();
            }
        }
        return null;
    }

    /** Spring Boot's first source answers for all others. */
    private static String ownerOf(PropertySource<?> source, String name) {
        return OriginLookup.getOrigin(source, name) instanceof PropertySourceOrigin origin
                ? origin.getPropertySource().getName()
                : source.getName();
    }
}
