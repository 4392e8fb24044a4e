package dev.confab.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.schema.Rule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaFileTest {

    private static final List<Rule> RULES = List.of(
            Rule.parse("timeout", "type=duration owner=shop required"),
            Rule.jsonSchema("route", "{ \"type\": \"object\" }"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeout: type=duration owner=shop required\njson:route: { \"type\": \"object\" }",
                "\uFEFF# rules\r\n\r\ntimeout : type=duration owner=shop required \r\njson:route { \"type\": \"object\" }\r\n",
                "  timeout\ttype=duration\u00a0owner=shop\trequired\n  json:route   { \"type\": \"object\" }",
                "timeout:\n  type=duration owner=shop\n  required\njson:route:\n{\n  \"type\": \"object\"\n}\n"
            })
    void shouldReadRulesAsPeopleTypeThem(String text) {
        assertThat(read(text)).isEqualTo(RULES);
        assertThat(SchemaFile.read("f", text.replace("\uFEFF", "").getBytes(StandardCharsets.UTF_16)))
                .isEqualTo(RULES);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeout",
                "timeout:required",
                "timeout:required type=duration",
                "timeout=type=duration required",
                "timeout,type=duration required",
                "db:\n  timeout: type=duration",
                "timeout: typ=duration",
                "\"timeout: required",
                "time\u200bout: required",
                "first: type=integer",
                "db.password: <hidden>"
            })
    void shouldRefuseWithTheLineWhatCouldBeMisread(String line) {
        assertThatThrownBy(() -> read("first: required\n\n" + line))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageStartingWith("f, line 3: ");
    }

    @Test
    void shouldRefuseAnotherEncoding() {
        assertThatThrownBy(() -> SchemaFile.read("f", "a:\nb: owner=Jörg".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageContaining("line 2: expected UTF-8");
    }

    @Test
    void shouldReadEveryRuleAsItWasPrinted() {
        for (int seed = 0; seed < 5_000; seed++) {
            Random random = new Random(seed);
            String target = text(random);
            if (target.startsWith(Rule.CROSS) || target.startsWith(Rule.JSON)) {
                continue;
            }
            Rule rule = random.nextBoolean()
                    ? Rule.parse(target, "")
                    : Rule.of(target).description(text(random)).build();
            String line = new SchemaLine(rule.target(), SchemaFile.text(rule)).toString();

            assertThat(read(line + "\n")).as("seed %d: %s", seed, line).containsExactly(rule);
        }
    }

    private static String text(Random random) {
        List<String> parts = List.of(
                "a", "ü", "😀", "*", ":", " ", "=", "#", "\"", "\\", "\n", "\r", "\t", "\u00a0", "\u2003", "\u001b",
                "\u001f", "\uFEFF", ",", "{", "}", "rule", "json");
        StringBuilder text = new StringBuilder();
        random.ints(1 + random.nextInt(4), 0, parts.size()).forEach(i -> text.append(parts.get(i)));
        return text.toString();
    }

    private static List<Rule> read(String text) {
        return SchemaFile.read("f", text.getBytes(StandardCharsets.UTF_8));
    }
}
