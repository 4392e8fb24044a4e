package dev.confab.cli.agent;

import dev.confab.internal.text.Log;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The files that have one reload command, which runs once for all of them. Confined to one thread. */
record Reload(Hook command, List<ManagedFile> files) {

    static List<Reload> of(List<ManagedFile> all) {
        return all.stream()
                .flatMap(file -> Stream.ofNullable(file.reload()))
                .distinct()
                .map(command -> new Reload(
                        command,
                        all.stream()
                                .filter(file -> command.equals(file.reload()))
                                .toList()))
                .toList();
    }

    /** If the command fails, the old files come back and it runs again: it may have stopped the program. */
    void runIfDue() throws InterruptedException {
        List<ManagedFile> due =
                files.stream().filter(file -> file.target().isReloadDue()).toList();
        try {
            if (!due.isEmpty() && (succeeds(due) || (putBack(due) && succeeds(due)))) {
                for (ManagedFile file : due) {
                    file.target().onReloaded();
                }
            }
        } catch (IOException e) {
            due.forEach(file -> file.refuse(e));
        }
    }

    private boolean succeeds(List<ManagedFile> due) throws InterruptedException {
        try {
            command.run(due.get(0).target().path());
            Log.of(Agent.class).info("reloaded {}", due);
            return true;
        } catch (Refusal | IOException e) {
            due.forEach(file -> file.refuse(e));
            return false;
        }
    }

    private static boolean putBack(List<ManagedFile> due) throws IOException {
        boolean isAnyBack = false;
        for (ManagedFile file : due) {
            isAnyBack |= file.putBack();
        }
        return isAnyBack;
    }
}
