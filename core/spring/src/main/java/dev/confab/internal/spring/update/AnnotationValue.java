package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.ValueExpression;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/** A placeholder or expression in an annotation other than {@code @Value}, such as the cron of {@code @Scheduled}. Immutable. */
record AnnotationValue(Class<? extends Annotation> type, String attribute, ValueExpression expression) {

    /** Conditions are left to {@link PropertyCondition}, which also finds those of beans that do not exist. */
    static List<AnnotationValue> in(AnnotatedElement element) {
        return MergedAnnotations.from(element).stream()
                .filter(annotation -> !annotation.getType().equals(Value.class)
                        && !annotation.getType().getSimpleName().startsWith("Conditional"))
                .flatMap(AnnotationValue::in)
                .toList();
    }

    /** An expression in the middle of a text, as in a query of Spring Data, is evaluated at each call. */
    private static Stream<AnnotationValue> in(MergedAnnotation<?> annotation) {
        return annotation.asMap().entrySet().stream()
                .flatMap(attribute -> texts(attribute.getValue())
                        .filter(text -> text.contains("${") || text.startsWith("#{"))
                        .map(text -> new AnnotationValue(
                                annotation.getType(), attribute.getKey(), new ValueExpression(text))));
    }

    private static Stream<String> texts(Object value) {
        if (value instanceof String[] texts) {
            return Stream.of(texts);
        }
        return value instanceof String text ? Stream.of(text) : Stream.empty();
    }

    /** As in {@code @Scheduled}. */
    @Override
    public String toString() {
        return "@" + type.getSimpleName();
    }
}
