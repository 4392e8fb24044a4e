package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.ValueExpression;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A field or parameter into which Spring injects the value of an expression. Immutable.
 *
 * @param isSettable whether it can get a new value: a field or a setter
 */
public record ValuePoint(InjectionPoint point, ValueExpression expression, boolean isSettable) {

    /** Empty if something else is injected there. */
    public static Optional<ValuePoint> of(InjectionPoint point, boolean isSettable) {
        Value value = value(AnnotatedElementUtils.forAnnotations(point.getAnnotations()));
        if (value == null && point.getMember() instanceof Method method) {
            value = value(method);
        }
        return Optional.ofNullable(value)
                .map(found -> new ValuePoint(point, new ValueExpression(found.value()), isSettable));
    }

    /** Returns the present value, converted by Spring as at the start. Runs code of the application. */
    @Nullable
    Object resolve(AutowireCapableBeanFactory beans, String beanName) {
        Field field = point.getField();
        return beans.resolveDependency(
                field != null
                        ? new DependencyDescriptor(field, true)
                        : new DependencyDescriptor(Objects.requireNonNull(point.getMethodParameter()), true),
                beanName);
    }

    /** The name of the field, or of the property that the setter sets. */
    String property() {
        String member = point.getMember().getName();
        return point.getField() == null && member.startsWith("set") ? member.substring("set".length()) : member;
    }

    void set(Object bean, @Nullable Object value) {
        if (point.getMember() instanceof Field field) {
            ReflectionUtils.makeAccessible(field);
            ReflectionUtils.setField(field, bean, value);
        } else if (point.getMember() instanceof Method method) {
            ReflectionUtils.makeAccessible(method);
            ReflectionUtils.invokeMethod(method, bean, value);
        }
    }

    private static @Nullable Value value(AnnotatedElement element) {
        return AnnotatedElementUtils.getMergedAnnotation(element, Value.class);
    }

    /** Its name, as in {@code Mailer.timeout}. */
    @Override
    public String toString() {
        Member member = point.getMember();
        String type = member.getDeclaringClass().getSimpleName();
        return member instanceof Constructor ? "the constructor of " + type : type + "." + member.getName();
    }
}
