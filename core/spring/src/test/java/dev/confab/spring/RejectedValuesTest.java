package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.LogCapture;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

@ExtendWith(ShopApplication.Extension.class)
@Tag("slow")
final class RejectedValuesTest {

    @Autowired
    private ShopApplication.Operator operator;

    @Autowired
    private ShopApplication.Mailer mailer;

    @Autowired
    private ConfigurableEnvironment environment;

    @AfterEach
    void end() {
        operator.become();
        assertThat(operator.rejectedKeys()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shop.size, s3cret, Shop (shop)",
        "shop.hosts[1], s3cret, Shop (shop)",
        "rates.per-second, s3cret, Live<Rates>",
        "pool.maxSize, s3cret, Pool (pool)",
        "mail.retries, s3cret, @Value of mailer",
        "mail.port, s3cret, @Value of mailer",
        "mail.subject, ${password}, @Value of mailer",
        "mail.subject, ${loop}, @Value of mailer",
        "topic, ${missing}, @Value of mailer",
        "request.depth, s3cret, @Value of request",
        "refreshed.depth, s3cret, @RefreshScope of refreshed",
        "refreshed.depth, -1, @RefreshScope of refreshed",
        "logging.level.shop, s3cret, logging.level",
    })
    void shouldCountABadValueAsRejectedByKeyAndBean(String key, String value, String bean) {
        try (LogCapture log = new LogCapture()) {
            long revision = operator.become(key, value, "greeting", "hello");

            assertThat(operator.rejectedKeys()).containsExactly(key);
            assertThat(operator.adoption(revision).rejecting().values())
                    .singleElement()
                    .asString()
                    .contains(key, bean);
            assertThat(operator.confab().metrics().prometheusText()).doesNotContain("confab_rejected_values 0");
            assertThat(log.lines())
                    .anyMatch(line -> line.contains(key + "@") && line.contains(bean))
                    .noneMatch(line -> line.contains("s3cret"));
        }
    }

    @Test
    void shouldTakeAChangeAlthoughAnUnreadPropertyThrows() {
        long revision = operator.become("mail.retries", "4");

        assertThat(mailer.retries).isEqualTo(4);
        assertThat(operator.adoption(revision).isReached()).isTrue();
    }

    @Test
    void shouldRejectAChangeThatCannotBeBroughtToTheBeansAndBringItWithTheNext() {
        environment.getPropertySources().addLast(new MapPropertySource("broken", Map.of()) {
            @Override
            public String[] getPropertyNames() {
                throw new NoClassDefFoundError();
            }
        });
        long revision = operator.become("mail.retries", "4");
        environment.getPropertySources().remove("broken");
        assertThat(operator.adoption(revision).rejecting()).hasSize(1);

        operator.become("mail.retries", "4", "other", "1");

        assertThat(mailer.retries).isEqualTo(4);
        assertThat(operator.rejectedKeys()).isEmpty();
    }

    @Test
    void shouldBlameARemoval() {
        operator.become("shop.hosts[0]", "a", "shop.hosts[1]", "b");

        long revision = operator.become("shop.hosts[1]", "b");

        assertThat(operator.rejectedKeys()).contains("shop.hosts[0]");
        assertThat(operator.adoption(revision).rejecting()).hasSize(1);
    }

    @Test
    void shouldKeepARejectionWhileOtherValuesOfTheBeanAreTaken() {
        operator.become("mail.retries", "many");

        long revision = operator.become("mail.retries", "many", "mail.subject", "offers");

        assertThat(mailer.subject).isEqualTo("offers");
        assertThat(operator.rejectedKeys()).containsExactly("mail.retries");
        assertThat(operator.adoption(revision).isReached()).isTrue();
    }

    @Test
    void shouldNotCountAValueAsAppliedThatABadOneHoldsBack() {
        operator.become("shop.size", "many");

        long revision = operator.become("shop.size", "many", "shop.url", "b");

        assertThat(operator.rejectedKeys()).containsExactly("shop.size");
        assertThat(operator.adoption(revision).rejecting()).hasSize(1);
    }
}
