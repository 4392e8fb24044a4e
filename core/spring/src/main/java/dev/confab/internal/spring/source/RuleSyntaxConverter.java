package dev.confab.internal.spring.source;

import dev.confab.internal.schema.Durations;
import dev.confab.internal.schema.Sizes;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.ConditionalGenericConverter;
import org.springframework.util.unit.DataSize;

/**
 * Reads the durations and sizes that rules admit and Spring does not know, such as {@code 1m30s} and {@code 10MiB}. The service that it is added
 * to is asked first, so what that reads keeps its meaning. Thread-safe.
 */
public record RuleSyntaxConverter(ConversionService service) implements ConditionalGenericConverter {

    private static final BigDecimal NANOS_PER_SECOND = BigDecimal.valueOf(1_000_000_000L);
    private static final BigDecimal BYTES_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    /** A string for which the service chooses the converter that it would choose without this one. */
    private static final TypeDescriptor FOR_OTHERS =
            new TypeDescriptor(ResolvableType.forClass(String.class), null, ForOthers.class.getAnnotations());

    @Retention(RetentionPolicy.RUNTIME)
    @ForOthers
    private @interface ForOthers {}

    @Override
    public Set<ConvertiblePair> getConvertibleTypes() {
        return Set.of(
                new ConvertiblePair(String.class, Duration.class), new ConvertiblePair(String.class, DataSize.class));
    }

    @Override
    public boolean matches(TypeDescriptor sourceType, TypeDescriptor targetType) {
        return !sourceType.hasAnnotation(ForOthers.class);
    }

    @Override
    public @Nullable Object convert(@Nullable Object source, TypeDescriptor sourceType, TypeDescriptor targetType) {
        ConversionService boot = ApplicationConversionService.getSharedInstance();
        try {
            return (service.canConvert(FOR_OTHERS, targetType) ? service : boot)
                    .convert(source, FOR_OTHERS, targetType);
        } catch (ConversionException e) {
            String text = String.valueOf(source).trim();
            try {
                return boot.convert(text, sourceType, targetType); // a number alone has the unit that the field names
            } catch (ConversionException unknownToBoot) {
                Object value = targetType.getType() == Duration.class ? duration(text) : size(text);
                if (value == null) {
                    throw e;
                }
                return value;
            }
        }
    }

    private static @Nullable Duration duration(String text) {
        BigDecimal nanos = Durations.nanos(text);
        if (nanos == null) {
            return null;
        }
        BigDecimal[] parts = nanos.divideAndRemainder(NANOS_PER_SECOND);
        return Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValueExact());
    }

    /** For Spring {@code 1GB} is 1024 MiB, so {@code 1.5GB} and {@code 1gb} count by 1024 too. */
    private static @Nullable DataSize size(String text) {
        BigDecimal bytes = Sizes.product(text.toLowerCase(Locale.ROOT).replaceFirst("([kmgt])b$", "$1ib"));
        return bytes == null || Sizes.bytes(text) == null
                ? null
                : DataSize.ofBytes(
                        bytes.min(BYTES_MAX).setScale(0, RoundingMode.HALF_UP).longValueExact());
    }
}
