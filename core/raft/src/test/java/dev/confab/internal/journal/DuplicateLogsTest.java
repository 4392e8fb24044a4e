package dev.confab.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DuplicateLogsTest {

    private static final JournalOptions OPTIONS = new JournalOptions(1024, 200, true);

    private final ForgetfulDisk disk = new ForgetfulDisk();

    /** The right one was set aside when the language changed. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void shouldGoOnAfterAnEndBetweenRenames(int renames) throws IOException {
        append(1, 20);
        addToNames(Segments.DAMAGED);
        disk.delete(Manifest.FILE_NAME);
        append(3, 2);
        addToNames(LocalizedFileNames.SUFFIX);

        assertThatThrownBy(() -> DuplicateLogs.settle(endingAfter(renames))).hasMessage("the process ended");

        try (Journal journal = Journal.open(disk, OPTIONS)) {
            assertThat(journal.last()).isEqualTo(new Position(1, 20));
            assertThat(journal.acknowledgedPosition().isKnown()).isTrue();
        }
    }

    private void append(long term, int count) throws IOException {
        try (Journal journal = Journal.open(disk, OPTIONS)) {
            for (int i = 0; i < count; i++) {
                journal.append(term, ByteBuffer.allocate(150));
            }
            journal.force();
        }
    }

    private void addToNames(String suffix) throws IOException {
        for (String name : disk.list()) {
            if (SegmentFileName.isOne(name)) {
                disk.rename(name, name + suffix);
            }
        }
        disk.forceNames();
    }

    private Disk endingAfter(int renames) {
        int[] left = {renames};
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("rename") && left[0]-- == 0) {
                        throw new IOException("the process ended");
                    }
                    return method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : method.invoke(disk, arguments);
                });
    }
}
