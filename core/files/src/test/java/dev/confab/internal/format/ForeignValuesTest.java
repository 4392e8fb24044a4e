package dev.confab.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.format.ConfigFormat;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.schema.Schema;
import dev.confab.model.ImportMode;
import dev.confab.schema.Rule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ForeignValuesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            0640                    | warns yaml-number
            1_000                   | warns yaml-number
            1:30                    | warns yaml-number
            2024-01-31              | warns yaml-number
            '0640'                  |
            640                     |
            ${HOST:-localhost}      | refuses shell-default
            ${HOST:-127.0.0.1}      | refuses shell-default
            ${HOST:-}               | refuses shell-default
            ${a:${HOST:-db}}        | refuses shell-default
            ${A:-1}${B:-2}${C:-db}  | refuses shell-default
            ${PORT:-8080}           | warns shell-default
            ${TIMEOUT:-30s}         | warns shell-default
            ${RETRIES:-1}${B:-10}   | warns shell-default
            ${RETRIES:-1}           |
            ${HOST:localhost}       |
            $${HOST:-localhost}     |
            ${suffix:-dev}          |
            '{cipher}00'            | warns sealed-text
            """)
    void shouldJudgeANewValue(String value, String verdict) {
        List<FileFault> faults = faults("a: 1\nkey: " + value, Map.of());

        assertThat(faults)
                .map(fault -> (fault.isRefusal() ? "refuses " : "warns ")
                        + fault.code().text())
                .isEqualTo(verdict == null ? List.of() : List.of(verdict));
        assertThat(faults).allMatch(fault -> fault.reason().contains("key (line 2)"));
    }

    @Test
    void shouldNameOnlyNewAndChangedValues() {
        Map<String, String> stored = Map.of("a", "0640", "b", "0640", "my-hosts[0]", "${HOST:-db}");

        assertThat(faults("a: 0640\nb: 0644\nmyHosts: [x, '${HOST:-db}']", stored))
                .singleElement()
                .matches(fault -> fault.reason().contains(" of b (line 2) is "));
    }

    @Test
    void shouldLetATypeExplainAWordButNoNumber() {
        assertThat(faults("typed: [off, 0640]", Map.of()))
                .singleElement()
                .matches(fault -> fault.reason().contains(" of typed[1] (line 1) is "));
    }

    @Test
    void shouldOnlyWarnOfInitialValues(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("prod.yml"), "host: ${HOST:-db}\nmode: off");
        Files.writeString(directory.resolve("prod.schema"), "mode: type=string");
        List<String> warnings = new ArrayList<>();

        ConfigDirectory.readForApplication(directory, List.of(), warnings::add);

        assertThat(warnings).singleElement().asString().contains("host (line 1)");
    }

    private static List<FileFault> faults(String yaml, Map<String, String> stored) {
        StoredValues cluster = new StoredValues() {
            @Override
            public Map<String, String> values(String namespace) {
                return stored;
            }

            @Override
            public Schema schema(String namespace) {
                return Schema.of(List.of(Rule.parse("typed[*]", "type=string")));
            }

            @Override
            public Optional<String> open(String namespace, String key, String sealedText) {
                return Optional.empty();
            }
        };
        return ParsedFile.read("a.yml", yaml.getBytes(StandardCharsets.UTF_8), ConfigFormat.YAML)
                .check("a.yml", List.of())
                .faults("prod", ImportMode.MERGE, cluster);
    }
}
