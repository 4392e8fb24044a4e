package dev.confab.internal.backup;

import dev.confab.internal.history.Backup;
import dev.confab.internal.state.Rules;
import dev.confab.internal.text.Log;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Reads the backup that a cluster would begin with, and keeps it while a node waits. Thread-safe. */
final class BackupReader {

    private static final Log log = Log.of(BackupReader.class);

    private final BackupDirectory directory;
    private final AtomicReference<@Nullable Loaded> last = new AtomicReference<>();

    record Loaded(StoredBackup stored, Backup backup) {}

    BackupReader(BackupDirectory directory) {
        this.directory = directory;
    }

    /** Blocks on the directory, unless it has that backup. */
    Backup read(StoredBackup stored) {
        Loaded loaded = last.get();
        if (loaded == null || !loaded.stored().equals(stored)) {
            drop();
            loaded = new Loaded(stored, load(stored));
            last.set(loaded);
        }
        return loaded.backup();
    }

    private Backup load(StoredBackup stored) {
        try {
            Backup backup = directory.read(stored.name());
            try {
                Rules.requireKnown(backup.state(), "backup " + stored.file());
            } catch (RuntimeException e) {
                backup.close();
                throw e;
            }
            return backup;
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    e.getMessage()
                            + ". Moving that file away gives up its changes: the cluster then begins with the backup before it,"
                            + " or empty if there is none",
                    e);
        }
    }

    /** Hands the backup over to the caller, who closes it. */
    Optional<Loaded> take() {
        return Optional.ofNullable(last.getAndSet(null));
    }

    /** Frees the memory and the spool. */
    void drop() {
        take().ifPresent(loaded -> loaded.backup().close());
    }

    /** If a cluster begins with a backup without history: says so in the background, and names the last one that has it. */
    void reportMissingHistory(BackupContext context, Loaded begun) {
        StoredBackup stored = begun.stored();
        String missing = "[{}] begins without the history, which backup {} lacks";
        String advice = "; the last backup with it is {}: keep a copy, and raise closeWithin";
        DirectoryJob.Work report = () -> directory
                .lastFull(directory.list(), stored.generation())
                .ifPresentOrElse(
                        full -> log.warn(missing + advice, context.node(), stored.file(), full.file()),
                        () -> log.info(missing, context.node(), stored.file()));
        if (begun.backup().records().isEmpty()) {
            context.threads()
                    .execute(() -> DirectoryJob.attempt(context, report)
                            .ifPresent(why -> log.warn(missing + "; {}", context.node(), stored.file(), why)));
        }
    }
}
