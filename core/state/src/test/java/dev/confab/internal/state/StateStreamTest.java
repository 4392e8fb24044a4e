package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.state.codec.StateCodec;
import dev.confab.testing.CommitHistory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A store may take half of the memory: nobody who writes or reads it may hold its bytes as a whole. */
class StateStreamTest {

    private static final int PIECE_BYTES_MAX = 1 << 16;

    private final State state = largeState();

    @Test
    void shouldWriteTheSameBytesInSmallPieces() throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        int[] largest = {0};

        StateCodec.write(state, new OutputStream() {
            @Override
            public void write(int value) {
                written.write(value);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                largest[0] = Math.max(largest[0], bytes.length);
                written.write(bytes, from, length);
            }
        });

        assertThat(largest[0]).isBetween(1, PIECE_BYTES_MAX);
        assertThat(written.size()).isEqualTo((int) StateCodec.length(state)).isGreaterThan(20 * PIECE_BYTES_MAX);
        assertThat(written.toByteArray()).isEqualTo(StateCodec.encode(state));
    }

    @Test
    void shouldReadInSmallPiecesAndNoFurther() throws IOException {
        byte[] bytes = StateCodec.encode(state);
        int[] largest = {0};
        InputStream in = new ByteArrayInputStream(bytes) {
            @Override
            public int read(byte[] into, int from, int length) {
                largest[0] = Math.max(largest[0], into.length);
                return super.read(into, from, Math.min(length, 1_000)); // as a pipe or a socket would
            }

            @Override
            public int available() {
                return 0;
            }
        };

        State read = StateCodec.read(in, bytes.length);

        assertThat(largest[0]).isBetween(1, PIECE_BYTES_MAX);
        assertThat(StateCodec.encode(read)).isEqualTo(bytes);
        assertThat(read.bytes()).isEqualTo(state.bytes());
    }

    @Test
    void shouldTellAnEndThatCameTooEarlyAndAFailureFromDamage() {
        byte[] bytes = StateCodec.encode(state);
        byte[] cut = Arrays.copyOf(bytes, bytes.length / 2);

        assertThatThrownBy(() -> StateCodec.read(new ByteArrayInputStream(cut), bytes.length))
                .isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> StateCodec.write(state, new OutputStream() {
                    @Override
                    public void write(int value) throws IOException {
                        throw new IOException("No space left on device");
                    }
                }))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("No space left on device");
    }

    private static State largeState() {
        CommitHistory history = CommitHistory.founded();
        for (int i = 0; i < 30; i++) {
            history.put("small-" + i, "ä" + i);
            history.put("large-" + i, "x".repeat(50_000));
        }
        return history.state();
    }
}
