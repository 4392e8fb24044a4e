package dev.confab.internal.spring.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.spring.source.ChangedProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

final class RootLevelTest {

    /** Answers as Spring Boot does for Log4j2: the root has the empty name, and only an effective level. */
    private static final class LikeLog4j2 extends LoggingSystem {
        final List<LogLevel> levelsSet = new ArrayList<>();

        @Override
        public void beforeInitialize() {}

        @Override
        public void setLogLevel(String logger, LogLevel level) {
            levelsSet.add(level);
        }

        @Override
        public LoggerConfiguration getLoggerConfiguration(String logger) {
            return logger.isEmpty() ? new LoggerConfiguration(ROOT_LOGGER_NAME, null, LogLevel.INFO) : null;
        }
    }

    @Test
    void shouldRestoreALevelThatIsOnlyEffective() {
        StandardEnvironment environment = new StandardEnvironment();
        ConfigurationPropertySources.attach(environment);
        MutablePropertySources sources = environment.getPropertySources();
        LikeLog4j2 system = new LikeLog4j2();
        LogLevels levels = new LogLevels(environment, system, new LoggerGroups());

        sources.addLast(new MapPropertySource("stored", Map.of("logging.level.root", "debug")));
        levels.update(ChangedProperties.of(Set.of("logging.level.root"), sources));
        sources.remove("stored");
        levels.update(ChangedProperties.of(Set.of("logging.level.root"), sources));

        assertThat(system.levelsSet).containsExactly(LogLevel.DEBUG, LogLevel.INFO);
    }
}
