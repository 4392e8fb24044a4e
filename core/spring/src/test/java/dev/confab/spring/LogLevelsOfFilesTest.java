package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.model.ImportMode;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ConfigurableApplicationContext;

/** Levels that Boot has set before there was a node. */
final class LogLevelsOfFilesTest {

    private static final String NAMESPACE = "test/levels";

    private final Logger leaving = Logger.getLogger("test.files.Leaving");
    private final Logger staying = Logger.getLogger("test.files.Staying");

    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    static class Beans {}

    @Test
    void shouldTakeTheLevelOfAGroupFromALoggerThatLeavesIt() {
        try (ConfigurableApplicationContext context = start(Map.of())) {
            assertThat(leaving.getLevel()).isEqualTo(Level.SEVERE);

            map(context).put("logging.group.files", staying.getName()).join();
            await().untilAsserted(() -> assertThat(leaving.getLevel()).isNull());
            assertThat(staying.getLevel()).isEqualTo(Level.SEVERE);

            map(context).remove("logging.group.files").join();
            await().untilAsserted(() -> assertThat(leaving.getLevel()).isEqualTo(Level.SEVERE));
        }
    }

    @Test
    void shouldStartWithTheMembersOfConfabAndTheLastGoodLevel() {
        Map<String, String> values = Map.of("logging.group.files", staying.getName(), "logging.level.files", "loud");
        try (ConfigurableApplicationContext context = start(values)) {
            await().untilAsserted(() -> assertThat(leaving.getLevel()).isNull());
            await().until(() ->
                    !context.getBean(Confab.class).status().rejectedValues().isEmpty());
            assertThat(staying.getLevel()).isEqualTo(Level.SEVERE);
        }
    }

    private ConfigurableApplicationContext start(Map<String, String> values) {
        SpringApplication application = Application.of(Beans.class);
        application.setDefaultProperties(Map.of(
                "logging.group.files", leaving.getName() + "," + staying.getName(), "logging.level.files", "error"));
        application.addListeners(event -> {
            if (event instanceof ApplicationPreparedEvent prepared) {
                map(prepared.getApplicationContext())
                        .importValues(values, ImportMode.MERGE)
                        .join();
            }
        });
        return application.run("--confab.namespace=" + NAMESPACE, "--confab.in-memory=true");
    }

    private static ConfigMap map(ConfigurableApplicationContext context) {
        return context.getBeanFactory().getBean("confab", Confab.class).map(NAMESPACE);
    }
}
