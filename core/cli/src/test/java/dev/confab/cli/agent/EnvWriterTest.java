package dev.confab.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.fixtures.Programs;
import dev.confab.fixtures.SeededTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EnvWriterTest {
    private static final List<String> PIECES = List.of(
            "'",
            "\"",
            "\\",
            "\n",
            "\r",
            "\t",
            " ",
            "$HOME",
            "${x}",
            "$(echo ran)",
            "`echo ran`",
            "!",
            "#",
            ";",
            "~",
            "*",
            "=",
            "ü",
            "😀",
            "a");

    @Test
    void shouldNameVariablesAfterTheirKeys() {
        Map<String, String> values = new LinkedHashMap<>();
        List.of("smtp.max-size", "hosts[0].name", "codes[a.b]", "Logging__Level", "_OPTS")
                .forEach(key -> values.put(key, ""));

        assertThat(EnvWriter.write(values).lines())
                .containsExactly(
                        "SMTP_MAX_SIZE=''", "HOSTS_0_NAME=''", "CODES_A_B=''", "LOGGING__LEVEL=''", "_OPTS=''");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-url", "2fa", "größe", "random", "uid", "ps4"})
    void shouldRejectAKeyWithoutAVariableOfItsOwn(String key) {
        assertThatThrownBy(() -> EnvWriter.write(Map.of("db.url", "1", key, "2")))
                .hasMessageContaining("rename the key");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 0xfeff, 0xfdd0, 0x1ffff})
    void shouldRejectWhatNoVariableHolds(int codePoint) {
        assertThatThrownBy(() -> EnvWriter.write(Map.of("a", Character.toString(codePoint))))
                .hasMessageContaining("cannot hold");
    }

    @SeededTest(20)
    @DisabledOnOs(OS.WINDOWS)
    void shouldGiveAShellEachValueAsText(long seed, @TempDir Path home) throws IOException {
        Random random = new Random(seed);
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < 200; i++) {
            values.put(
                    "V" + i,
                    random.ints(random.nextInt(8), 0, PIECES.size())
                            .mapToObj(PIECES::get)
                            .collect(Collectors.joining()));
        }
        Path file = Files.writeString(home.resolve(".env"), EnvWriter.write(values));

        String printed = Programs.output(
                "sh",
                "-c",
                ". \"$0\"; printf '%s|' \"$" + String.join("\" \"$", values.keySet()) + "\"",
                file.toString());

        assertThat(printed).isEqualTo(String.join("|", values.values()) + "|");
    }
}
