package dev.confab.internal.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimilarNamesTest {

    private static final List<String> NAMES =
            List.of("dev", "prod/a1", "prod/a2", "prod/a3", "prod/a4", "prod/shared/kafka", "test/shared/kafka");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "prod/shared/kafak  | prod/shared/kafka",
                "Prod/Shared/KAFKA  | prod/shared/kafka",
                "prod/shared/kafka/ | prod/shared/kafka",
                "prd/shard/kafka    | prod/shared/kafka",
                "prod.shared.kafka  | prod/shared/kafka",
                "prod/shared        | prod/shared/kafka",
                "shared/kafka       | prod/shared/kafka test/shared/kafka",
                "prod/a             | prod/a1 prod/a2 prod/a3",
                "prod/a4x           | prod/a4",
                "prod/shared/redis  | ''",
                "db                 | ''"
            })
    void shouldFindTheClosestNames(String typed, String expected) {
        assertThat(String.join(" ", SimilarNames.to(typed, NAMES))).isEqualTo(expected);
    }
}
