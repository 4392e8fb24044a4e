package dev.confab.cli.agent;

import dev.confab.cli.TemporaryDirectory;
import dev.confab.internal.settings.BeanRejections.Blame;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** One attempt to give a group's files their content: check all, write all, rename all, reload. The first failure ends it. Used once. */
final class Installation {
    enum Outcome {
        INSTALLED,
        FAILED,
        /** By a fault of the machine, and without disturbing the program. */
        BLOCKED,
        /** The reload has failed with the new files and passed with the old ones, so the content is probably at fault. */
        REFUSED_BY_PROGRAM
    }

    private interface Step {
        void run(ManagedFile file) throws IOException, InterruptedException;
    }

    private final List<ManagedFile> files;
    private final CheckDirectories checkDirectories;
    private final Optional<ReloadCommand> reload;
    private final List<ManagedFile> changed = new ArrayList<>();
    private final Map<ManagedFile, RejectedException> failures = new HashMap<>();
    private int reloads;

    Installation(List<ManagedFile> files, CheckDirectories checkDirectories) {
        this.files = files;
        this.checkDirectories = checkDirectories;
        this.reload = files.stream()
                .flatMap(file -> file.reload().stream())
                .max(Comparator.comparing(ShellCommand::timeout))
                .map(command -> new ReloadCommand(command, checkDirectories));
    }

    /** Also tells each file its result. */
    Outcome run() throws InterruptedException {
        files.stream()
                .filter(file -> !file.hasContent())
                .forEach(file -> failures.put(file, Objects.requireNonNull(file.rejection())));
        forEach(files.stream().filter(ManagedFile::hasContent).toList(), this::compare);
        boolean isInstalled = failures.isEmpty()
                && check()
                && replace()
                && reload()
                && forEach(files, file -> file.target().onInstalled(file.content()));
        Outcome outcome = isInstalled ? Outcome.INSTALLED : undo();
        rejectTheOthers();
        files.forEach(file -> file.onAttempt(failures.get(file)));
        return outcome;
    }

    /** For a file that was missing: the program may have read its directory meanwhile. Returns whether that has passed. */
    boolean reloadFor(List<ManagedFile> rewritten) throws InterruptedException {
        return reload.isEmpty() || (forEach(rewritten, file -> file.target().backUp()) && reload());
    }

    /** For files that the program has not loaded: it may run by now. Returns whether the command has passed. Undoes nothing. */
    boolean repeatReload() throws InterruptedException {
        boolean hasPassed = reload(withPendingReload());
        failures.forEach((file, reason) ->
                Log.of(Agent.class).warn("the program has not loaded {} yet: {}", file.path(), reason.getMessage()));
        return hasPassed;
    }

    boolean hasRunReload() {
        return reloads > 0;
    }

    private void compare(ManagedFile file) throws IOException {
        if (!file.target().begin(file.content())) {
            changed.add(file);
            file.requirePrivacy();
        }
    }

    private boolean check() throws InterruptedException {
        List<ManagedFile> checked =
                files.stream().filter(file -> file.check().isPresent()).toList();
        if (changed.isEmpty() || checked.isEmpty()) {
            return true;
        }
        try (TemporaryDirectory directory = checkDirectories.create(files.get(0).path())) {
            Mirror mirror = Mirror.of(files, directory.path());
            return forEach(
                    checked,
                    file -> new FileCheck(file, changed)
                            .run(mirror.placeOf(file.target().path())));
        } catch (IOException | UncheckedIOException e) {
            return fail(
                    changed,
                    RejectedException.ofMachine("the files for the check cannot be written (" + e
                            + "); free some space, or give --check-directory"));
        } catch (RejectedException e) {
            return fail(changed, e);
        }
    }

    private boolean replace() throws InterruptedException {
        Map<ManagedFile, Path> temporaries = new HashMap<>();
        return forEach(changed, file -> temporaries.put(file, file.target().writeTemporary(file.content())))
                && forEach(changed, file -> file.target().requireUnedited()) // a check takes time
                && (reload.isEmpty() || forEach(changed, file -> file.target().backUp()))
                && forEach(
                        changed,
                        file -> file.target().replaceBy(Objects.requireNonNull(temporaries.get(file)), file.content()));
    }

    /** Also makes up for a reload that was cut short. */
    private boolean reload() throws InterruptedException {
        return reload(due());
    }

    private boolean reload(List<ManagedFile> due) throws InterruptedException {
        if (due.isEmpty()) {
            return true;
        }
        reloads++;
        try {
            return onReloaded(due, reload.orElseThrow().run(due.get(0).path()));
        } catch (RejectedException e) {
            return fail(due, e);
        }
    }

    /** One reload serves the whole group, so also the files that have waited for the program. */
    private boolean onReloaded(List<ManagedFile> due, ReloadCommand.Result result) throws InterruptedException {
        Path path = due.get(0).path();
        if (result == ReloadCommand.Result.RELOADED) {
            Log.of(Agent.class).info("ran the reload command for {}", path);
        } else if (!due().isEmpty()) { // not for each repetition
            Log.of(Agent.class)
                    .warn(
                            "the reload command for {} found no running program; if it does run, correct the command's pid file, socket or URL",
                            path);
        }
        return forEach(
                Stream.concat(due.stream(), withPendingReload().stream())
                        .distinct()
                        .toList(),
                file -> file.target().onReloaded(result));
    }

    /** The old files come back, and the command runs for them: it may have stopped the program. */
    private Outcome undo() throws InterruptedException {
        forEach(changed, file -> file.target().deleteTemporaries());
        List<ManagedFile> restored = new ArrayList<>();
        forEach(due(), file -> {
            if (file.target().restore()) {
                restored.add(file);
            }
        });
        changed.addAll(restored);
        boolean hasOfferedNewFiles = hasRunReload();
        if (!restored.isEmpty() && reload() && hasOfferedNewFiles) {
            return Outcome.REFUSED_BY_PROGRAM;
        }
        boolean isMachineAtFault = failures.values().stream().allMatch(reason -> reason.blame == Blame.MACHINE);
        return isMachineAtFault && reloads == 0 ? Outcome.BLOCKED : Outcome.FAILED;
    }

    private List<ManagedFile> due() {
        return files.stream()
                .filter(file -> reload.isPresent() && file.target().isReloadDue())
                .toList();
    }

    private List<ManagedFile> withPendingReload() {
        return files.stream().filter(ManagedFile::isReloadPending).toList();
    }

    private void rejectTheOthers() {
        files.stream().filter(failures::containsKey).findFirst().ifPresent(culprit -> {
            RejectedException cause = Objects.requireNonNull(failures.get(culprit));
            String text = "the file changes only together with " + culprit.path() + ", which is rejected: ";
            fail(changed, new RejectedException(null, text + cause.getMessage(), cause.blame));
        });
    }

    /** Returns whether the step has passed for all of them. */
    private boolean forEach(List<ManagedFile> some, Step step) throws InterruptedException {
        boolean hasPassed = true;
        for (ManagedFile file : some) {
            try {
                step.run(file);
            } catch (IOException | RuntimeException e) {
                hasPassed = fail(List.of(file), DiskFaults.explain(file.target().path(), e));
            }
        }
        return hasPassed;
    }

    /** Returns false. A file's first reason stays. */
    private boolean fail(List<ManagedFile> some, RejectedException reason) {
        some.forEach(file -> failures.putIfAbsent(file, reason));
        return false;
    }
}
