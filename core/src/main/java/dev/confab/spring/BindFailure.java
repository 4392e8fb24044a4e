package dev.confab.spring;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.bind.validation.ValidationErrors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.ClassUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/** Says why Spring could not bind a value. The value stays out of it: the messages of Spring's own exceptions quote it. */
final class BindFailure {

    /** Causes may form a cycle. */
    private static final int CAUSES_MAX = 1_000;

    private BindFailure() {}

    static String reason(Throwable failure) {
        BindValidationException invalid = cause(failure, BindValidationException.class);
        if (invalid != null) {
            return invalid.getValidationErrors().getAllErrors().stream()
                    .map(BindFailure::describe)
                    .collect(Collectors.joining("; "));
        }
        BindException bind = cause(failure, BindException.class);
        if (bind != null && cause(bind, UnboundConfigurationPropertiesException.class) != null) {
            return bind.getName() + ": expected only properties that it has, and lists from [0] without a gap";
        } else if (bind != null) {
            boolean isOfAnotherType = cause(bind, ConversionException.class) != null;
            return bind.getName() + ": "
                    + (isOfAnotherType ? expected(bind.getTarget().getType().toClass()) : threw(bind));
        }
        TypeMismatchException mismatch = cause(failure, TypeMismatchException.class);
        return mismatch != null && mismatch.getRequiredType() != null
                ? expected(mismatch.getRequiredType())
                : threw(failure);
    }

    /** The properties that are at fault; empty if that is not known. */
    static Set<ConfigurationPropertyName> names(Throwable failure) {
        BindValidationException invalid = cause(failure, BindValidationException.class);
        if (invalid != null) {
            ValidationErrors errors = invalid.getValidationErrors();
            return errors.getAllErrors().stream()
                    .map(error -> error instanceof FieldError field
                            ? errors.getName().append(ChangedProperties.nameOf(field.getField()))
                            : errors.getName())
                    .collect(Collectors.toSet());
        }
        BindException bind = cause(failure, BindException.class);
        return bind == null ? Set.of() : Set.of(bind.getName());
    }

    /** The failure and its causes, the outermost first. */
    static List<Throwable> chain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
    }

    private static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
        return chain(failure).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElse(null);
    }

    private static String describe(ObjectError error) {
        String name = error instanceof FieldError field ? field.getField() : error.getObjectName();
        return name + " " + error.getDefaultMessage();
    }

    private static String expected(Class<?> type) {
        return "expected " + ClassUtils.getShortName(type);
    }

    private static String threw(Throwable failure) {
        return "threw "
                + NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName();
    }
}
