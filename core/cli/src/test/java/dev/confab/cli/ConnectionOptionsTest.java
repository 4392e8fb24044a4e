package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class ConnectionOptionsTest {

    private final ConnectionOptions options = new ConnectionOptions();
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"1ms, PT0.001S", "'2m\r', PT2M", "1d, PT24H", "'', PT10S"})
    void shouldTakeTheTimeoutFromTheEnvironment(String variable, Duration expected) {
        assertThat(timeout(variable)).isEqualTo(expected);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"30", "soon", "0s", "-1s", "25h"})
    void shouldWarnOnceOfATimeoutThatItCannotUse(String variable) {
        assertThat(List.of(timeout(variable), timeout(variable))).containsOnly(Duration.ofSeconds(10));
        assertThat(warnings).singleElement().asString().contains("CONFAB_TIMEOUT", "is " + variable + ";");
    }

    @Test
    void shouldPreferTheCommandLine() {
        new CommandLine(options)
                .registerConverter(Duration.class, new DurationConverter())
                .parseArgs("--timeout=3s");

        assertThat(timeout("soon")).isEqualTo(Duration.ofSeconds(3));
        assertThat(warnings).isEmpty();
    }

    private Duration timeout(String variable) {
        return options.timeout(Map.of("CONFAB_TIMEOUT", variable), warnings::add);
    }
}
