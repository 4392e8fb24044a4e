package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ForceOptionTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            list put spaced hosts a b --force plaintext      | write --force=plaintext
            put spaced key --force plaintext,flag-type       | write --force=plaintext,flag-type
            list put spaced hosts a --force plaintext,typo   | write --force=plaintext,typo
            plan --force emergency-step                      | write --force=emergency-step
            apply --force emergency-step                     | write --force=emergency-step
            seal --force plaintext                           | write --force=plaintext
            sealing set spaced --force plaintext             | write --force=plaintext
            """)
    void shouldRefuseACodeAfterASpace(String line, String advice) {
        Ended ended = run(line);

        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(ExitCode.WRONG_CALL);
        assertThat(ended.err()).contains(advice);
        assertThat(shop.map("spaced").toMap()).isEmpty();
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void shouldWriteArgumentsThatHaveTheNameOfACode() {
        run("put quota a plaintext --force");
        run("put --force -- quota b plaintext");
        run("put quota c --force=plaintext rollback");
        run("put quota d --force true");

        assertThat(shop.map("quota").toMap())
                .isEqualTo(Map.of("a", "plaintext", "b", "plaintext", "c", "rollback", "d", "true"));
    }

    private Ended run(String line) {
        return new GitRepository(home, shop.urlEnvironment()).run(line);
    }
}
