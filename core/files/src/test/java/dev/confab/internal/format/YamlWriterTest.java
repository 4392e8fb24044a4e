package dev.confab.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.format.ConfigFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class YamlWriterTest {

    private static final List<String> PIECES = List.of(
            "\n", "\n", "\n", "a", "b: c", " ", "  ", "\t", "\r", "#", "---", "...", "- ", "\"", "\\", "|", "${x}", "é",
            "😀", "\u0085", "\u00a0", "\u2028", "\ufeff");

    @Test
    void shouldWriteSeveralLinesAsABlock() {
        assertThat(YamlWriter.writeWithBlocks(Map.of("a", List.of("one\n\n  two\n", "one\ntwo", "one \ntwo", "one"))))
                .isEqualTo("""
                        a:
                          - |
                            one

                              two
                          - |-
                            one
                            two
                          - "one \\ntwo"
                          - "one"
                        """);
    }

    @Test
    void shouldReadEveryBlockBackUnchanged() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        for (int round = 0; round < 1_000; round++) {
            String text = random.ints(random.nextInt(1, 7), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            Map<String, String> values = Map.of("a", text, "b[0]", text, "c[0].d", text);

            String yaml = YamlWriter.writeWithBlocks(Unflattener.nest(values));

            assertThat(ConfigFormat.YAML.parse("text", yaml, Set.of()))
                    .as("seed %d", seed)
                    .isEqualTo(values);
        }
    }
}
