package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.spring.source.ValueExpression;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/** Parses the properties of a bean's {@code @Scheduled} methods as the next start will. Spring uses no converter for them. */
final class ScheduleCheck implements Updatable {

    /** Spring reads {@code 1500ms} from 6.2 on. */
    private static final boolean HAS_DURATION_UNITS = ClassUtils.isPresent(
            "org.springframework.format.datetime.standard.DurationFormatterUtils", Scheduled.class.getClassLoader());

    private final ConfigurableBeanFactory beans;
    private final String name;
    private final List<AnnotationValue> values;
    private final Map<AnnotationValue, Failure> failures = new LinkedHashMap<>();

    ScheduleCheck(ConfigurableBeanFactory beans, String name, List<AnnotationValue> values) {
        this.beans = beans;
        this.name = name;
        this.values = values;
    }

    @Override
    public Stream<ConfigurationPropertyName> roots(PropertySnapshot properties) {
        return values.stream().flatMap(value -> value.expression().roots(properties));
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return values.stream().anyMatch(value -> value.expression().isTouchedBy(changed));
    }

    /** An expression is not run just to check it. */
    @Override
    public boolean update(ChangedProperties changed) {
        for (AnnotationValue value : values) {
            ValueExpression expression = value.expression();
            if (expression.isTouchedBy(changed)) {
                failures.remove(value);
                if (!expression.hasCode(changed.snapshot())) {
                    check(value);
                }
            }
        }
        return failures.isEmpty();
    }

    private void check(AnnotationValue value) {
        fault(value, beans::resolveEmbeddedValue)
                .ifPresent(fault -> failures.put(value, new Failure(value.expression()::isTouchedBy, fault)));
    }

    /** Says what Spring expects there, without the value; empty if it takes it. */
    static Optional<String> fault(AnnotationValue value, StringValueResolver resolver) {
        String expected = "a value for its placeholder";
        try {
            String text = resolver.resolveStringValue(value.expression().text());
            if (text == null || text.isEmpty()) {
                return Optional.empty();
            }
            if (value.attribute().equals("cron") && !text.equals(Scheduled.CRON_DISABLED)) {
                expected = "a cron expression of six fields";
                CronExpression.parse(text);
            } else if (value.attribute().equals("zone")) {
                expected = "a time zone, such as Europe/Paris";
                StringUtils.parseTimeZoneString(text);
            } else if (value.attribute().endsWith("String") && !HAS_DURATION_UNITS) {
                expected = "a number or an ISO-8601 duration, such as 1500 or PT1.5S";
                parseWithoutUnits(text);
            } else if (value.attribute().endsWith("String")) {
                expected = "a duration in whole units, such as 1500ms";
                DurationFormatterUtils.detectAndParse(text, DurationFormat.Unit.MILLIS);
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(value.attribute() + ": expected " + expected);
        }
    }

    private static Duration parseWithoutUnits(String text) {
        return text.matches("(?i).?P.*") ? Duration.parse(text) : Duration.ofMillis(Long.parseLong(text));
    }

    @Override
    public List<Failure> failures() {
        return List.copyOf(failures.values());
    }

    @Override
    public String toString() {
        return "@Scheduled of " + name;
    }
}
