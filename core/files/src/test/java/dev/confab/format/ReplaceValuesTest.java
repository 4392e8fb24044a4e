package dev.confab.format;

import static dev.confab.format.ConfigFormat.JSON;
import static dev.confab.format.ConfigFormat.PROPERTIES;
import static dev.confab.format.ConfigFormat.YAML;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replacing values changes each value of each document and nothing else, or fails without quoting a value. */
final class ReplaceValuesTest {

    private static final List<String> PIECES =
            List.of("a", " ", "\n", "\r\n", "\\", "\"", "'", "#", ": ", "=", ",", "{", "\u00fc", "\uD83D\uDE00");

    @Test
    void shouldKeepCommentsAndDocumentsOfYaml() {
        String text = """
                ---
                # \uD83D\uDE00 first
                db:
                  plain: two
                    lines # why
                  block: |
                    one
                    two

                  none:
                  typed: !!int 5
                  list: ['a', "b"]
                  items:
                    -
                    - >-
                      folded
                spring.profiles.active: prod
                ---
                spring.config.activate.on-profile: prod
                db.plain: other
                """;

        assertThat(byKeys(YAML, text)).isEqualTo("""
                ---
                # \uD83D\uDE00 first
                db:
                  plain: "{db.plain}" # why
                  block: "{db.block}"

                  none: "{db.none}"
                  typed: "{db.typed}"
                  list: ["{db.list[0]}", "{db.list[1]}"]
                  items:
                    - "{db.items[0]}"
                    - "{db.items[1]}"
                spring.profiles.active: prod
                ---
                spring.config.activate.on-profile: prod
                db.plain: "{db.plain}"
                """);
    }

    @Test
    void shouldKeepTheLayoutOfPropertiesAndJson() {
        assertThat(byKeys(
                        PROPERTIES,
                        "# c\r\na = 1\\\r\n  2\r\nb=\r\n\r\n#---\r\nspring.config.activate.on-profile=p\r\na 3"))
                .isEqualTo("# c\r\na = {a}\r\nb={b}\r\n\r\n#---\r\nspring.config.activate.on-profile=p\r\na {a}");
        assertThat(byKeys(JSON, "{\"a\":1.5e3, \"b\" : [null,true ,\"\\\"\\u0041\"]}"))
                .isEqualTo("{\"a\":\"{a}\", \"b\" : [\"{b[0]}\",\"{b[1]}\" ,\"{b[2]}\"]}");
    }

    @Test
    void shouldKeepTheEncodingAndTheSpellingOfValuesThatStay() {
        byte[] before = "\uFEFFa: 'x'\nb: y\n".getBytes(UTF_16LE);

        assertThat(ConfigFile.replaceValues("f", before, YAML, (key, value) -> value.replace('y', 'z')))
                .isEqualTo("\uFEFFa: 'x'\nb: \"z\"\n".getBytes(UTF_16LE));
    }

    @ParameterizedTest
    @EnumSource(ConfigFormat.class)
    void shouldReadBackAsTheNewValues(ConfigFormat format) {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            Map<String, String> before = new TreeMap<>();
            Map<String, String> after = new TreeMap<>();
            for (int i = seed == 0 ? 3_000 : 20; i > 0; i--) { // one is longer than the parsers' buffers
                String key = "g" + random.nextInt(3) + ".k" + i;
                String value = text(random);
                before.put(key, value);
                after.put(key, random.nextBoolean() ? value : text(random));
            }

            byte[] replaced =
                    ConfigFile.replaceValues("f", format.render(before).getBytes(UTF_8), format, after::getOrDefault);

            assertThat(new String(replaced, UTF_8)).as("seed %d", seed).isEqualTo(format.render(after));
        }
    }

    @Test
    void shouldRefuseAValueWithoutAPlaceOfItsOwn() {
        assertRefused(YAML, "a: &x s3cret\nb: *x", "f:1:4: ", "an anchor or a merge key");
        assertRefused(YAML, "a: &s3cret", "f:1:4: ", "quote one that begins with &");
        assertRefused(YAML, "<<: {a: s3cret}\na: 1", "f:1:1: ", "merge key");
        assertRefused(YAML, "a.b: s3cret\na: {b: s3cret}", "f:2:8: ", "a.b again");
        assertRefused(JSON, "{\"a\": []}", "f:1:7: ", "an empty map or list");
        assertRefused(PROPERTIES, "a[]=s3cret,b", "f:1:1: ", "write a[0]=");
        assertRefused(PROPERTIES, "a=s3cret\na=s3cret", "f:2:1: ", "a again");
        assertRefused(PROPERTIES, "a=-----BEGIN\ns3cret\n", "f:2:1: ", "a key alone");
    }

    @Test
    void shouldNotQuoteAPasswordThatYamlTakesForSyntax() {
        assertRefused(YAML, "a: *s3cret", "f:1:4: ", "quote a value that begins with *");
        assertRefused(YAML, "a: {s3cret}", "f:1:11: ", "quote a value that begins with {");
        assertRefused(YAML, "a: !s3cret", "f:1:4: ", "quote a value that begins with !");
    }

    @Test
    void shouldRefuseAResultThatIsTooLargeToBeRead() {
        String large = "x".repeat(FormatLimits.DEFAULTS.fileBytesMax());

        assertThatThrownBy(
                        () -> ConfigFile.replaceValues("f", "a=1".getBytes(UTF_8), PROPERTIES, (key, value) -> large))
                .hasMessageContainingAll("f with its new values", "fileBytesMax");
    }

    @Test
    void shouldSayToQuoteASealedTextInYaml() {
        for (String text : List.of("db:\n  a: %s\n  b: 1\n", "a: 1\nb: %s", "a:\n- %s\n- x", "a: 1\nb: [%s, x]")) {
            assertThatThrownBy(() -> YAML.parse("f", text.replace("%s", "{sealed:1:0123456789abcdef}+/Az=="), Set.of()))
                    .hasMessageContainingAll("f:2:", "expected quotes around a sealed text");
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(12), 0, PIECES.size()).forEach(index -> text.append(PIECES.get(index)));
        return text.toString();
    }

    private static void assertRefused(ConfigFormat format, String text, String place, String reason) {
        assertThatThrownBy(() -> byKeys(format, text))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageStartingWith(place)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("s3cret");
    }

    private static String byKeys(ConfigFormat format, String text) {
        return new String(
                ConfigFile.replaceValues("f", text.getBytes(UTF_8), format, (key, value) -> "{" + key + "}"), UTF_8);
    }
}
