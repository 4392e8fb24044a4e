package dev.confab.cli.agent;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The files that have the same reload command, or one file without any. They change together or not at all, since a certificate is
 * useless without its key. Confined to one thread.
 */
record FileGroup(List<ManagedFile> files) {

    static List<FileGroup> of(List<ManagedFile> all) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        file -> Objects.requireNonNullElse(file.reload(), file),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(FileGroup::new)
                .toList();
    }

    /** Returns whether it has tried to install the files. It does so if any content is new, or if it is forced to. */
    boolean update(LayeredValues values, boolean isForced) throws InterruptedException {
        boolean hasChanged = isForced;
        for (ManagedFile file : files) {
            hasChanged |= file.render(values);
        }
        if (hasChanged) {
            RejectedException incomplete = onlyTogether(file -> !file.hasContent());
            for (ManagedFile file : files) {
                file.install(incomplete);
            }
            reload(files.stream().filter(file -> file.target().isReloadDue()).toList());
        }
        return hasChanged;
    }

    /** After a failure the old files come back, and the command runs for them: it may have stopped the program. */
    private void reload(List<ManagedFile> due) throws InterruptedException {
        ShellCommand command = files.get(0).reload();
        if (command == null || due.isEmpty()) {
            return;
        }
        RejectedException other = onlyTogether(ManagedFile::isRejected);
        if (other != null) {
            due.forEach(file -> file.reject(other));
        }
        try {
            if ((other == null && tryReload(command, due)) || (restore(due) && tryReload(command, due))) {
                for (ManagedFile file : due) {
                    file.target().onReloaded();
                }
            }
        } catch (IOException e) {
            due.forEach(file -> file.reject(e));
        }
    }

    /** Returns null if no file has failed. */
    private @Nullable RejectedException onlyTogether(Predicate<ManagedFile> hasFailed) {
        return files.stream()
                .filter(hasFailed)
                .findFirst()
                .map(file -> new RejectedException(
                        null, "the file changes only together with " + file.path() + ", which is rejected"))
                .orElse(null);
    }

    private static boolean tryReload(ShellCommand command, List<ManagedFile> due) throws InterruptedException {
        try {
            command.run(due.get(0).path());
            Log.of(Agent.class).info("ran the reload command for {}", due.get(0).path());
            return true;
        } catch (RejectedException | IOException e) {
            due.forEach(file -> file.reject(e));
            return false;
        }
    }

    private static boolean restore(List<ManagedFile> due) throws IOException {
        boolean isAnyRestored = false;
        for (ManagedFile file : due) {
            isAnyRestored |= file.restore();
        }
        return isAnyRestored;
    }
}
