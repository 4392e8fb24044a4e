package dev.confab.internal.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.node.Instance;
import java.util.Arrays;
import java.util.List;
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

    @Test
    void shouldRecognizeGraphQlAndGrpcByPathOrMediaType() {
        assertThat(List.of(
                        "/graphql",
                        "/api/GraphQL/",
                        "application/json, application/graphql-response+json",
                        "application/grpc",
                        "application/grpc-web+proto"))
                .allMatch(RequestCheck::hidesFailures);
        assertThat(Arrays.asList("/orders", "/grpc", "application/json", "", null))
                .noneMatch(RequestCheck::hidesFailures);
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
