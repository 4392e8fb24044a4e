package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.spring.Live;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Service;

final class LiveExamplesTest {

    @ConfigurationProperties("http")
    record HttpProperties(Duration timeout, int retries) {}

    @SuppressWarnings("ClassCanBeStatic") // the manual shows it as a file of its own
    @Service
    class Checkout {

        private final Live<HttpProperties> http;

        Checkout(Live<HttpProperties> http) {
            this.http = http;
        }

        Duration longest() {
            HttpProperties now = http.get(); // both values are of one revision
            return now.timeout().multipliedBy(1 + now.retries());
        }
    }

    @Test
    void shouldTakeALambdaInATest() {
        Checkout checkout = new Checkout(() -> new HttpProperties(Duration.ofSeconds(2), 3));

        assertThat(checkout.longest()).isEqualTo(Duration.ofSeconds(8));
    }
}
