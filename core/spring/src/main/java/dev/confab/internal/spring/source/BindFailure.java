package dev.confab.internal.spring.source;

import dev.confab.sealing.SealedException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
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
public final class BindFailure {

    /** Causes may form a cycle. */
    private static final int CAUSES_MAX = 1_000;

    private BindFailure() {}

    public static String reason(Throwable failure) {
        SealedException sealed = cause(failure, SealedException.class);
        Throwable own = sealed != null ? sealed : cause(failure, SecretValueException.class);
        return own != null ? String.valueOf(own.getMessage()) : reason(failure, ObjectError::getDefaultMessage);
    }

    /** Whether {@link #reason} is free of secrets already. */
    public static boolean isWithheld(Throwable failure) {
        return cause(failure, SealedException.class) != null || cause(failure, SecretValueException.class) != null;
    }

    /** As {@link #reason}, if a secret was bound: the message of a constraint may quote the value, so its code stands in its place. */
    public static String reasonOfSecret(Throwable failure) {
        return reason(failure, error -> "violates " + error.getCode());
    }

    /** The same, of a failure at that name that the binder has not wrapped yet. */
    public static String reasonOfSecret(ConfigurationPropertyName name, Bindable<?> target, Throwable failure) {
        return failure instanceof BindValidationException ? reasonOfSecret(failure) : reason(name, target, failure);
    }

    private static String reason(ConfigurationPropertyName name, Bindable<?> target, Throwable failure) {
        if (cause(failure, UnboundConfigurationPropertiesException.class) != null) {
            return name + ": expected only properties that it has, and lists from [0] without a gap";
        }
        boolean isOfAnotherType = cause(failure, ConversionException.class) != null;
        return name + ": " + (isOfAnotherType ? expected(target.getType().toClass()) : threw(failure));
    }

    private static String reason(Throwable failure, Function<ObjectError, @Nullable String> violation) {
        BindValidationException invalid = cause(failure, BindValidationException.class);
        if (invalid != null) {
            return invalid.getValidationErrors().getAllErrors().stream()
                    .map(error -> nameOf(error) + " " + violation.apply(error))
                    .collect(Collectors.joining("; "));
        }
        Throwable code = cause(failure, MarkedText.NoLiteralException.class);
        if (code != null) {
            return String.valueOf(code.getMessage());
        }
        BindException bind = cause(failure, BindException.class);
        if (bind != null) {
            return reason(bind.getName(), bind.getTarget(), bind);
        }
        TypeMismatchException mismatch = cause(failure, TypeMismatchException.class);
        return mismatch != null && mismatch.getRequiredType() != null
                ? expected(mismatch.getRequiredType())
                : threw(failure);
    }

    /** The properties that are at fault; empty if that is not known. */
    public static Set<ConfigurationPropertyName> names(Throwable failure) {
        SecretValueException withheld = cause(failure, SecretValueException.class);
        if (withheld != null && !withheld.names().isEmpty()) {
            return withheld.names();
        }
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
    public static List<Throwable> chain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
    }

    public static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
        return chain(failure).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElse(null);
    }

    private static String nameOf(ObjectError error) {
        return error instanceof FieldError field ? field.getField() : error.getObjectName();
    }

    private static String expected(Class<?> type) {
        return "expected " + ClassUtils.getShortName(type);
    }

    private static String threw(Throwable failure) {
        return "threw "
                + NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName();
    }
}
