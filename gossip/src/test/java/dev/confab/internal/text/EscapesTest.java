package dev.confab.internal.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

final class EscapesTest {

    @Test
    void shouldEscapeWhatMovesTheCursorReversesTheTextOrCannotBeSeen() {
        assertThat(Escapes.cell("a\u001b[2J\u202e\u0085\u200b\t\\"))
                .isEqualTo("a\\u001b[2J\\u202e\\u0085\\u200b\\t\\\\");
        assertThat(Escapes.line("a\\n\u0007")).isEqualTo("a\\n\\u0007");
        assertThat(Escapes.json("\"\\\r\n\u2028")).isEqualTo("\"\\\"\\\\\\r\\n\\u2028\"");
    }

    @Test
    void shouldLeaveEveryScriptAsItIs() {
        String text = "Grüße 你好 می\u200cروم 👩\u200d💻";

        assertThat(Escapes.line(text)).isEqualTo(text);
    }

    @Test
    void shouldLogOneLineAndTheStackTrace() {
        PrintStream original = System.err;
        ByteArrayOutputStream captured = new ByteArrayOutputStream();
        System.setErr(new PrintStream(captured, true, UTF_8));
        try {
            Log.of(EscapesTest.class).warn("{} wrote {}", "eve\nERROR forged", "{}", new IllegalStateException("why"));
        } finally {
            System.setErr(original);
        }

        assertThat(captured.toString(UTF_8).lines())
                .anyMatch(line -> line.endsWith("eve\\nERROR forged wrote {}"))
                .contains("java.lang.IllegalStateException: why");
    }
}
