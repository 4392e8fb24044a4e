package dev.confab.internal.spring.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.util.ClassUtils;

final class TrainingClassesTest {

    @Test
    void shouldListTheClassesOfAJoinThatStillExist() {
        List<String> names = TrainingClasses.names();
        List<String> own = names.stream()
                .filter(name -> name.startsWith("dev.confab.") && !name.startsWith("dev.confab.engine."))
                .toList();

        assertThat(names).contains("sun.security.ssl.SSLEngineImpl", "io.netty.handler.ssl.SslHandler");
        assertThat(own)
                .filteredOn(name -> !ClassUtils.isPresent(name, getClass().getClassLoader()))
                .as("classes that are gone; run core/spring/list-training-classes")
                .hasSizeLessThan(own.size() / 20);
    }
}
