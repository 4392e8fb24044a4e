package dev.confab.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RejectionTest {

    @Test
    void shouldNameTheKeyOnceAndSayWhoWroteIt() {
        Rejection rejection = new Rejection(
                "prod/acme over prod timeout", "timeout", 2, 5, Optional.of("alice"), "expected a duration");

        assertThat(rejection)
                .hasToString("timeout@2 of prod/acme over prod by alice is not taken: expected a duration");
    }

    @Test
    void shouldNameTheRecordThatAKeyBelongsTo() {
        Rejection rejection =
                new Rejection("prod/acme http.*", "http.retries", 0, 0, Optional.empty(), "expected a whole number");

        assertThat(rejection).hasToString("http.retries of prod/acme http.* is not taken: expected a whole number");
    }
}
