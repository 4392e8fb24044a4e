package dev.confab.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenamesTest {

    private static final Path TARGET = Path.of("b");

    private final IOException denied = new AccessDeniedException("a");
    private final IOException sharingViolation = new FileSystemException("a", "b", "in any language");

    @Test
    void shouldRetryWhileAnotherProcessHasTheFileOpen() throws IOException {
        assertThat(Renames.retry(2, failingWith(denied, sharingViolation))).isEqualTo(TARGET);
    }

    @Test
    void shouldThrowTheLastFailureAtTheLimit() {
        assertThatThrownBy(() -> Renames.retry(2, failingWith(denied, denied, sharingViolation)))
                .isSameAs(sharingViolation);
    }

    @Test
    void shouldNotRetryAPermanentFailure() {
        for (IOException failure : List.of(
                new NoSuchFileException("a"),
                new FileAlreadyExistsException("b"),
                new AtomicMoveNotSupportedException("a", "b", "another volume"))) {
            assertThatThrownBy(() -> Renames.retry(2, failingWith(failure))).isSameAs(failure);
        }
    }

    @Test
    void shouldGiveUpAndStayInterrupted() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> Renames.retry(2, failingWith(denied))).isSameAs(denied);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    private static Renames.Attempt failingWith(IOException... failures) {
        var remaining = List.of(failures).iterator();
        return () -> {
            if (remaining.hasNext()) {
                throw remaining.next();
            }
            return TARGET;
        };
    }
}
