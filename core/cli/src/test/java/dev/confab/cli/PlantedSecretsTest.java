package dev.confab.cli;

import static dev.confab.cli.TextChangeTest.change;
import static dev.confab.cli.TextChangeTest.diff;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random texts with secrets between ordinary lines, in which some lines change. */
final class PlantedSecretsTest {

    private static final List<String> NAMES =
            List.of("password", "client_secret", "api-keys", "X-Api-Key", "DB_PWD", "authToken", "requirepass");

    /** {@code @} is a secret's name, {@code §} a secret, and {@code →} one level of indentation. */
    private static final List<String> FORMS = List.of(
            "@=§",
            "@: §",
            "@ §",
            "@\t\"§ §\";",
            "set_header @ \"Bearer §\";",
            "run --@ §",
            "@: |\n→§\n\n→→§\n→# §",
            "@: >- # comment\n→§",
            "\"@\":\n→- §\n→- §",
            "@:\n- §\n# comment\n- user: §\n  other: §",
            "@:\n→prod:\n→→§: §",
            "@: §\n→§",
            "env:\n- name: @\n  value: §",
            "url: https://user:§@host/");

    @Test
    void shouldShowEachChangeButNoSecretThatHasAName() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String before = text(random);
            String after = before.replace("old", "new").replace("s3cret1", "s3cret2");

            for (DiffContext context : DiffContext.values()) {
                for (ChangeView change : List.of(change("k", before, after), change("k", "", after))) {
                    String diff = diff(context, change);
                    assertThat(diff).as("seed %d", seed).doesNotContain("s3cret");
                    assertThat(diff.lines().filter(line -> line.contains("size: new")))
                            .as("seed %d", seed)
                            .hasSameSizeAs(after.lines()
                                    .filter(line -> line.contains("size: new"))
                                    .toList());
                }
            }
        }
    }

    @Test
    void shouldShowNoUnchangedSecretWithoutContextEvenIfNoMaskKnowsIt() {
        for (int seed = 0; seed < 300; seed++) {
            String before = text(new Random(seed)).replaceAll(String.join("|", NAMES), "unknown");

            assertThat(diff(DiffContext.NONE, change("k", before, before.replace("old", "new"))))
                    .as("seed %d", seed)
                    .contains("size: new")
                    .doesNotContain("s3cret");
        }
    }

    private static String text(Random random) {
        String level = pick(random, List.of(" ", "  ", "    ", "\t"));
        StringBuilder text = new StringBuilder(pick(random, List.of("", "\uFEFF")));
        for (int i = random.nextInt(6); i >= 0; i--) {
            String margin = level.repeat(random.nextInt(3));
            String secret = pick(random, FORMS)
                    .replaceFirst("@(?!host)", pick(random, NAMES))
                    .replace("§", "s3cret" + random.nextInt(2) + pick(random, List.of("", "!$", "=", "é")))
                    .replace("→", level);
            (secret + "\nsize: old" + i)
                    .lines()
                    .forEach(line -> text.append(margin + line + pick(random, List.of("\n", "\r\n", " \n"))));
        }
        return text.toString();
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
