package dev.confab.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class InFlightTest {

    private final InFlight inFlight = new InFlight();

    @Test
    void shouldWaitForWhatItAcceptedAndRefuseTheRest() {
        CompletableFuture<String> accepted = inFlight.run(CompletableFuture::new, IllegalStateException::new);

        CompletableFuture<Void> drained = inFlight.drain();

        assertThat(inFlight.<String>run(CompletableFuture::new, IllegalStateException::new))
                .isCompletedExceptionally();
        assertThat(drained).isNotDone();
        accepted.complete("done");
        assertThat(drained).isCompleted();
    }

    @Test
    void shouldNotWaitForAnOperationThatThrew() {
        assertThatThrownBy(() -> inFlight.<String>run(
                                () -> {
                                    throw new IllegalArgumentException();
                                },
                                IllegalStateException::new)
                        .join())
                .isInstanceOf(IllegalArgumentException.class);

        assertThat(inFlight.drain()).isCompleted();
    }
}
