package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.spring.LiveApplication.Configured;
import dev.confab.testing.LogCapture;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;

/** With the logging system of the JDK, the only one among the libraries of the tests. */
@ExtendWith(LiveApplication.Extension.class)
final class LogLevelsTest {

    private final Logger logger = Logger.getLogger("test.live.Logger");
    private final Logger member = Logger.getLogger("test.live.Member");

    @Autowired
    private Configured configured;

    @AfterEach
    void end() {
        configured.become(Map.of());
    }

    @Test
    void shouldSetALevelAndSetItBack() {
        logger.setLevel(Level.WARNING);

        configured.become(Map.of("logging.level.test.live.Logger", "debug"));
        await().untilAsserted(() -> assertThat(logger.getLevel()).isEqualTo(Level.FINE));

        configured.become(Map.of());
        await().untilAsserted(() -> assertThat(logger.getLevel()).isEqualTo(Level.WARNING));
    }

    @Test
    void shouldGiveTheRootLoggerItsLevelBack() {
        Logger root = Logger.getLogger("");
        Level before = root.getLevel();

        configured.become(Map.of("logging.level.root", "error"));
        assertThat(root.getLevel()).isEqualTo(Level.SEVERE);
        configured.become(Map.of("logging.level.test.live.Member", "debug"));

        assertThat(root.getLevel()).isEqualTo(before).isNotEqualTo(Level.SEVERE);
        assertThat(member.getLevel()).isEqualTo(Level.FINE);
    }

    @Test
    void shouldSetTheLevelOfAGroup() {
        configured.become(Map.of("logging.group.live", "test.live.Member", "logging.level.live", "error"));
        await().untilAsserted(() -> assertThat(member.getLevel()).isEqualTo(Level.SEVERE));

        configured.become(Map.of());
        await().untilAsserted(() -> assertThat(member.getLevel()).isNull());
    }

    @Test
    void shouldKeepTheOwnLevelOfAMemberWhateverBecomesOfItsGroup() {
        Map<String, String> own = Map.of(
                "logging.level.test.live.Member", "debug", "logging.group.live", "test.live.Member,test.live.Logger");
        Map<String, String> both = new HashMap<>(own);
        both.put("logging.level.live", "error");
        configured.become(both);
        await().untilAsserted(() -> assertThat(logger.getLevel()).isEqualTo(Level.SEVERE));

        configured.become(own);

        await().untilAsserted(() -> assertThat(logger.getLevel()).isNotEqualTo(Level.SEVERE));
        assertThat(member.getLevel()).isEqualTo(Level.FINE);
    }

    @Test
    void shouldMoveTheLevelOfAGroupToItsNewMembers() {
        configured.become(Map.of("logging.group.live", "test.live.Member", "logging.level.live", "error"));

        configured.become(Map.of("logging.group.live", "test.live.Logger", "logging.level.live", "error"));

        await().untilAsserted(() -> assertThat(logger.getLevel()).isEqualTo(Level.SEVERE));
        await().untilAsserted(() -> assertThat(member.getLevel()).isNull());
    }

    @Test
    void shouldKeepALevelIfTheNewOneIsNone() {
        configured.become(Map.of("logging.level.test.live.Logger", "debug"));
        await().untilAsserted(() -> assertThat(logger.getLevel()).isEqualTo(Level.FINE));

        try (LogCapture log = new LogCapture()) {
            configured.become(
                    Map.of("logging.level.test.live.Logger", "loud", "logging.level.test.live.Member", "info"));

            await().untilAsserted(() -> assertThat(member.getLevel()).isEqualTo(Level.INFO));
            assertThat(log.lines()).anyMatch(line -> line.endsWith("keeps its old value: expected a level"));
        }
        assertThat(logger.getLevel()).isEqualTo(Level.FINE);
    }
}
