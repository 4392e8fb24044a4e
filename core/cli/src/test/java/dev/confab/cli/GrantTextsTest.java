package dev.confab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.Right;
import dev.confab.cli.access.GrantTexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class GrantTextsTest {

    private static final long SEED = 28;
    private static final String CHARACTERS = "xz/-:@ '\"\\$`(){},;&|*?~#!=é";

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no sh")
    @SuppressWarnings("OrphanedFormatString") // the shell's printf
    void shouldSuggestACommandThatAShellReadsAsExactlyThatGrant(@TempDir Path home) throws Exception {
        Random random = new Random(SEED);
        StringBuilder script = new StringBuilder("confab() { printf '%s\\n' \"$@\"; }\n");
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            String principal = "user:" + word(random);
            String namespace = word(random);
            script.append(GrantTexts.command(principal, namespace, Right.WRITE).orElseThrow())
                    .append('\n');
            expected.addAll(List.of("access", "grant", principal));
            expected.addAll(namespace.startsWith("-") ? List.of("--") : List.of());
            expected.addAll(List.of(namespace.equals("*") ? "--everything" : namespace, "WRITE"));
        }
        Files.writeString(home.resolve("script"), script);

        Process shell = new ProcessBuilder("sh", "script")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        shell.getOutputStream().close();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8).lines())
                .as("seed %d", SEED)
                .isEqualTo(expected);
    }

    @Test
    void shouldSuggestNoCommandIfNoGrantHelpsOrItWouldNotBeReadable() {
        assertThat(GrantTexts.command("", "prod", Right.WRITE)).isEmpty();
        assertThat(GrantTexts.command("user:a", ".confab/*", Right.ADMIN)).isEmpty();
        assertThat(GrantTexts.command("user:a\u001b[2K", "prod", Right.WRITE)).isEmpty();
    }

    private static String word(Random random) {
        StringBuilder word = new StringBuilder();
        random.ints(1 + random.nextInt(6), 0, CHARACTERS.length()).forEach(i -> word.append(CHARACTERS.charAt(i)));
        return word.toString();
    }
}
