package dev.confab.examples.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.examples.ChildJvm;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example as a newcomer runs it: a JVM without flags. */
@Tag("system")
final class GrayReleaseTest {

    @Test
    void shouldPromoteTheGoodValueAndTakeBackTheBadOne() {
        try (ChildJvm child = ChildJvm.start(GrayRelease.class, List.of(), List.of(), line -> {}, () -> {})) {
            assertThat(child.awaitExit(Duration.ofSeconds(90)))
                    .as("%s", child.err())
                    .isZero();

            assertThat(child.out())
                    .filteredOn(line -> line.endsWith("10 -> 20"))
                    .hasSize(4);
            assertThat(child.out()).filteredOn(line -> line.endsWith("20 -> 0")).hasSize(1);
            assertThat(String.join("\n", child.out()))
                    .containsSubsequence(
                            "promoted, step 2 of 2",
                            " 0 -> 20",
                            "aborted, step 1 of 2",
                            "check database failed",
                            "beta user: true",
                            "another one: false");
        }
    }
}
