package dev.confab.cli.agent;

import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Runs the check of one file on its copy in a {@link Mirror}, and warns of a check that takes the copy for the live file. Used once. */
final class FileCheck {
    private static final Log log = Log.of(Agent.class);

    private final ManagedFile file;
    private final boolean isChanged;
    private final LivePaths livePaths;

    /** @param changed the files of its group that have new content */
    FileCheck(ManagedFile file, List<ManagedFile> changed) {
        this.file = file;
        this.isChanged = changed.contains(file);
        this.livePaths = new LivePaths(file, changed);
    }

    /**
     * An unchanged file may include a changed one, so it is checked too. That does not count if it fails without the change as well.
     *
     * @throws RejectedException if the check stops the change
     */
    void run(Path copy) throws IOException, InterruptedException {
        ShellCommand command = file.check().orElseThrow();
        Optional<FileAccess> access = accessOf(copy);
        Optional<RejectedException> failure = command.run(copy);
        if (failure.isEmpty()) {
            if (!Files.exists(copy)) { // a check such as "! grep" passes then
                throw RejectedException.ofMachine(
                        "$CONFAB_FILE was deleted during the check; run only one agent for a file");
            }
            warnOfLostChanges(copy, access);
            livePaths.advice().ifPresent(advice -> log.warn("{} has passed its check, but {}", file.path(), advice));
        } else if (isChanged || command.run(file.path()).isEmpty()) {
            throw livePaths.adviceAfterFailure().map(failure.get()::with).orElse(failure.get());
        } else {
            log.warn(
                    "{} fails its check with and without this change, so that check does not stop it{}",
                    file.path(),
                    livePaths.advice().map(advice -> "; " + advice).orElse(""));
        }
    }

    private void warnOfLostChanges(Path copy, Optional<FileAccess> accessBefore) throws IOException {
        if (Files.isReadable(copy)
                && (Files.size(copy) != file.content().length
                        || !Arrays.equals(Files.readAllBytes(copy), file.content()))) {
            log.warn(
                    "the check has changed $CONFAB_FILE, which is only a copy, so {} does not get that change;"
                            + " make it in the stored value, or in the reload command, on that path",
                    file.path());
        }
        if (!accessOf(copy).equals(accessBefore)) {
            log.warn(
                    "the check has changed the mode or owner of $CONFAB_FILE, which is only a copy;"
                            + " set them once on {}, which keeps them, or give --mode for a new file",
                    file.path());
        }
    }

    private static Optional<FileAccess> accessOf(Path copy) throws IOException {
        return FileAccess.isPosix(copy) && Files.exists(copy) ? Optional.of(FileAccess.of(copy)) : Optional.empty();
    }
}
