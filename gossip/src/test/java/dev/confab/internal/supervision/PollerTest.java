package dev.confab.internal.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class PollerTest {

    @Test
    void shouldReportErrorsAndRepeatUntilInterrupted() {
        AtomicInteger runs = new AtomicInteger();
        Supervisor supervisor = new Supervisor("n", () -> 0);

        Poller.repeat(supervisor.watch("the poller"), () -> Duration.ZERO, () -> {
            if (runs.incrementAndGet() < 4) {
                throw new InternalError("thrown by the test");
            }
            Thread.currentThread().interrupt();
        });

        assertThat(runs).hasValue(4);
        assertThat(supervisor.errorSince(0)).hasValue("java.lang.InternalError: thrown by the test");
    }
}
