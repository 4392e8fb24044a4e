package dev.confab.examples.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.examples.ChildJvm;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example as a newcomer runs it: a JVM without flags. */
@Tag("system")
final class SecretsTest {

    @Test
    void shouldGiveThePasswordOnlyToNodesWithTheKey() {
        try (ChildJvm child = ChildJvm.start(Secrets.class, List.of(), List.of(), line -> {}, () -> {})) {
            assertThat(child.awaitExit(Duration.ofSeconds(90)))
                    .as("%s", child.err())
                    .isZero();

            assertThat(String.join("\n", child.out()))
                    .containsSubsequence(
                            "every node stores db.password={sealed:1:",
                            "the writer, without a key: dev.confab.sealing.SealedException",
                            "acme: s3cret",
                            "globex: dev.confab.sealing.SealedException",
                            "1 rewritten, 0 skipped",
                            "acme, with only the new key: s3cret");
        }
    }
}
