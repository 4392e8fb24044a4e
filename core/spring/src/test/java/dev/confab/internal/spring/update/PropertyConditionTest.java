package dev.confab.internal.spring.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.annotation.Repeatable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

final class PropertyConditionTest {

    @ConditionalOnProperty("a")
    @ConditionalOnProperty(prefix = "p", name = "b", havingValue = "x")
    @ConditionalOnBooleanProperty(name = "c", matchIfMissing = true)
    static class Repeated {}

    @Test
    void shouldReadRepeatedAndBooleanConditions() {
        assumeTrue(ConditionalOnProperty.class.isAnnotationPresent(Repeatable.class), "since Spring Boot 3.5");

        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Repeated.class)) {
            assertThat(PropertyCondition.in(context.getBeanFactory()).values().stream()
                            .flatMap(List::stream))
                    .containsExactlyInAnyOrder(
                            new PropertyCondition(ConfigurationPropertyName.of("a"), "", false),
                            new PropertyCondition(ConfigurationPropertyName.of("p.b"), "x", false),
                            new PropertyCondition(ConfigurationPropertyName.of("c"), "true", true));
        }
    }
}
