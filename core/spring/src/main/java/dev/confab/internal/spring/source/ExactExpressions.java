package dev.confab.internal.spring.source;

import dev.confab.internal.replica.LayeredValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.expression.StandardBeanExpressionResolver;
import org.springframework.core.env.Environment;

/**
 * Evaluates the application's expressions, and no value of Confab. A {@code @Value} arrives {@linkplain StoredTexts marked}. In all else,
 * such as conditions and bean definitions, values that could act are recognized by their text. Thread-safe.
 */
public final class ExactExpressions extends StandardBeanExpressionResolver {

    /** An expression, a call or an assignment. */
    private static final Pattern CODE = Pattern.compile("#\\{|[\\w\\]]\\s*+(?:\\(|=[^=]|\\+\\+|--)");

    /** Each placeholder configurer resolves a text again. */
    private static final int RESOLUTIONS_MAX = 4;

    private final ConfabPropertySource source;
    private final Environment environment;
    private volatile @Nullable Suspects suspects;

    /** The texts that look like code among those values, the longest first. */
    private record Suspects(LayeredValues values, List<String> texts) {}

    private ExactExpressions(ConfigurableApplicationContext context, ConfabPropertySource source) {
        super(context.getClassLoader());
        this.source = source;
        this.environment = context.getEnvironment();
    }

    /** A refresh sets Spring's own resolver, so this one follows before the first condition is evaluated. */
    public static void addTo(ConfigurableApplicationContext context, ConfabPropertySource source) {
        ExactExpressions resolver = new ExactExpressions(context, source);
        context.getBeanFactory().setBeanExpressionResolver(resolver);
        if (!context.isActive()) {
            context.addBeanFactoryPostProcessor(
                    (BeanDefinitionRegistryPostProcessor) (BeanDefinitionRegistry registry) ->
                            context.getBeanFactory().setBeanExpressionResolver(resolver));
        }
    }

    public static boolean areIn(ConfigurableListableBeanFactory beans) {
        return beans.getBeanExpressionResolver() instanceof ExactExpressions;
    }

    @Override
    public @Nullable Object evaluate(@Nullable String text, BeanExpressionContext context) {
        return super.evaluate(text == null ? null : template(text), context);
    }

    private String template(String text) {
        String marked = MarkedText.isMarked(text) || !text.contains("#{") ? text : markSuspects(text);
        try {
            return MarkedText.isMarked(marked) ? new MarkedText(marked).template() : text;
        } catch (MarkedText.NoLiteralException e) {
            throw new BeanExpressionException("a value of Confab is not run as code", e);
        }
    }

    private String markSuspects(String text) {
        String found =
                suspects().stream().filter(text::contains).map(Pattern::quote).collect(Collectors.joining("|"));
        return found.isEmpty()
                ? text
                : Pattern.compile(found)
                        .matcher(text)
                        .replaceAll(value -> Matcher.quoteReplacement(MarkedText.mark(value.group())));
    }

    @SuppressWarnings("ReferenceEquality")
    private List<String> suspects() {
        LayeredValues values = source.values();
        Suspects known = suspects;
        if (known == null || known.values() != values) {
            List<String> texts = new ArrayList<>();
            for (String key : source.getPropertyNames()) {
                if (source.getProperty(key) instanceof String value) {
                    Stream.iterate(value, this::resolve)
                            .limit(value.contains("${") ? RESOLUTIONS_MAX : 1)
                            .filter(CODE.asPredicate())
                            .forEach(texts::add);
                }
            }
            texts.sort(Comparator.comparingInt(String::length).reversed());
            known = new Suspects(values, texts);
            suspects = known;
        }
        return known.texts();
    }

    private String resolve(String value) {
        try {
            return environment.resolvePlaceholders(value);
        } catch (RuntimeException e) { // then nobody else gets a text from it either
            return value;
        }
    }
}
