package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.util.concurrent.CancellationException;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** In seconds, of which a close has 18. */
final class UploadTest {

    private static final int TIME = 18;
    private static final int PATIENCE = TIME / 3;
    private static final int NEVER = -1;

    private final Upload upload = new Upload();

    @Test
    void shouldWaitForAnUploadThatNeedsAlmostAllTheTime() {
        assertThat(givenUpAt(second -> second / 17.5)).isEqualTo(NEVER);
    }

    @Test
    void shouldGiveUpOneThatNeedsMore() {
        assertThat(givenUpAt(second -> second / 19.0)).isEqualTo(PATIENCE);
    }

    @Test
    void shouldGiveUpOneThatNeverBegins() {
        assertThat(givenUpAt(second -> 0)).isEqualTo(PATIENCE);
    }

    @Test
    void shouldGiveUpOneThatGetsNoAnswer() {
        assertThat(givenUpAt(second -> Math.min(1, second / 4.0))).isEqualTo(4 + PATIENCE);
    }

    @Test
    void shouldStopAtTheNextPieceOnceItIsCancelled() {
        OutputStream out = upload.cancellable(OutputStream.nullOutputStream());

        upload.cancel();

        assertThatThrownBy(() -> out.write(new byte[1])).isInstanceOf(CancellationException.class);
        assertThatThrownBy(() -> upload.onSent(0.5)).isInstanceOf(CancellationException.class);
    }

    private int givenUpAt(IntToDoubleFunction shareBySecond) {
        for (int second = 1; second < TIME; second++) {
            upload.onSent(shareBySecond.applyAsDouble(second));
            if (!upload.isOnTimeAfter(1, PATIENCE, TIME - second)) {
                return second;
            }
        }
        return NEVER;
    }
}
