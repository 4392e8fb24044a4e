package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.text.Shortage;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryJobTest {

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean isShort;

    @Test
    void shouldRunAfterItsExecutorThrewAndNameAShortage(@TempDir Path home) {
        BackupDirectory directory = new BackupDirectory(BackupLocation.parse(home.toString()), "shop", new Random(1));
        BackupContext context =
                new BackupContext(PeerId.of("node"), directory, Clock.systemUTC(), () -> 0, this::execute, () -> {});
        DirectoryJob job = new DirectoryJob(context, Duration.ofSeconds(1));
        isShort = true;
        assertThatThrownBy(() -> run(job, () -> {})).isInstanceOf(OutOfMemoryError.class);
        isShort = false;

        run(job, () -> {
            throw new FileSystemException("heartbeat", null, "Too many open files");
        });
        assertThat(job.failure()).hasValue(Shortage.DESCRIPTORS.text());
        run(job, () -> {
            throw new OutOfMemoryError("Java heap space");
        });
        assertThat(job.failure()).hasValue(Shortage.HEAP.text());
        run(job, () -> {});
        assertThat(job.hasSucceeded()).isTrue();
    }

    private void run(DirectoryJob job, DirectoryJob.Work work) {
        job.runIfDue(Duration.ZERO, Duration.ZERO, work);
        tasks.remove().run();
    }

    private void execute(Runnable task) {
        if (isShort) {
            throw new OutOfMemoryError();
        }
        tasks.add(task);
    }
}
