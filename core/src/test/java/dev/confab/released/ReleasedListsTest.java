package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.released.ReleasedLists.GATEWAY;
import static dev.confab.released.ReleasedLists.ORDERED;
import static dev.confab.released.ReleasedLists.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.format.ConfigFormat;
import dev.confab.model.InvalidValueException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** This build reads the lists, the order of keys and the history with a hole that a release wrote. */
@ParameterizedClass
@ValueSource(strings = {"0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0", "1.1.0"})
@Tag("slow")
final class ReleasedListsTest {

    @Parameter
    private String release = "";

    @TempDir
    private Path home;

    @BeforeEach
    void unpack() throws IOException {
        ReleasedFiles.unpack(new ReleasedFiles(release).open("lists.zip"), home);
    }

    @Test
    void shouldKeepListsOrderAndTheHoleOfADataDirectory() throws IOException {
        try (Confab voter = start(node(home.resolve("data")))) {
            voter.sync().join();

            assertThat(ReleasedLists.describe(voter))
                    .contains("hole after")
                    .isEqualTo(Files.readString(home.resolve("expected.txt")));
            assertValues(voter);
            assertRuleRollbacksAndRolloutWork(voter);
        }
    }

    @Test
    void shouldRestoreListsAndOrderFromABackup() throws IOException {
        ConfabOptions.Builder options = node(home.resolve("restored"));

        Confab.restore(options.build(), home.resolve("backup"));

        try (Confab voter = start(options)) {
            assertValues(voter);
            assertRuleRollbacksAndRolloutWork(voter);
        }
    }

    @Test
    void shouldServeListsAndOrderFromABundle() throws IOException {
        ConfabOptions alone = node(home.resolve("new"))
                .seeds("127.0.0.1:1")
                .bundle(home.resolve("bundle"))
                .build();

        try (Confab confab = Confab.start(alone)) {
            assertThat(ReleasedLists.values(confab)).isEqualTo(Files.readString(home.resolve("values.txt")));
        }
    }

    /** Releases before 1.0.0 exported the temporary list, and this one exports the list beneath it. */
    private void assertValues(Confab confab) throws IOException {
        assertThat(confab.map(GATEWAY).list("temporary").items()).containsExactly("x");
        assertThat(ReleasedLists.values(confab))
                .isEqualTo(Files.readString(home.resolve("values.txt"))
                        .replace("temporary[0]=x\n", "temporary[0]=a\ntemporary[1]=b\ntemporary[2]=c\n"));
    }

    private static void assertRuleRollbacksAndRolloutWork(Confab confab) {
        ConfigMap gateway = confab.map(GATEWAY);
        assertThatThrownBy(() -> gateway.put("hosts[5]", "x").join()).hasCauseInstanceOf(InvalidValueException.class);

        confab.rollout(confab.rollouts().get(0).id()).promote().join();
        confab.rollback().list(GATEWAY, "hosts").to("first").commit().join();
        confab.map(ORDERED).rollback().to("first").commit().join();

        assertThat(gateway.list("tried").items()).containsExactly("x");
        assertThat(gateway.list("hosts").items()).containsExactly("a", "b", "c");
        assertThat(confab.map(ORDERED).export(ConfigFormat.PROPERTIES)).isEqualTo("m=1\nz=2\na=3\n");
    }
}
