package dev.confab.internal.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.node.Instance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestCheckTest {

    @Test
    void shouldTakePercentagePointsAndFiveByDefault() {
        assertThat(RequestCheck.parse("")).contains(new RequestCheck(0.05));
        assertThat(RequestCheck.parse("")).contains(new RequestCheck(Instance.ERROR_RISE_DEFAULT));
        assertThat(RequestCheck.parse("0.5%")).contains(new RequestCheck(0.005));
        assertThat(RequestCheck.parse("0 %")).contains(new RequestCheck(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "OFF", "false"})
    void shouldBeTurnedOffAlsoByYaml(String text) {
        assertThat(RequestCheck.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "0.05", "-1%", "100%", "NaN%", "true"})
    void shouldNameTheOptionAndWhatItTakes(String text) {
        assertThatThrownBy(() -> RequestCheck.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("confab.rollout-error-rise must be off, or percentage points")
                .hasMessageEndingWith("was " + text);
    }
}
