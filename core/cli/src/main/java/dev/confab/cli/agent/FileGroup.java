package dev.confab.cli.agent;

import dev.confab.cli.agent.Installation.Outcome;
import dev.confab.cli.agent.ManagedFile.Change;
import dev.confab.internal.replica.LayeredValues;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The files that have the same reload command, or one file without any. They change together or not at all, since a certificate is
 * useless without its key. This class decides when an {@link Installation} is tried, and when the reload is
 * repeated for a program that was not running. Confined to one thread.
 */
final class FileGroup {
    /** A failure may be temporary. The delay doubles, since reloads are disruptive. */
    private static final Duration RETRY_MAX = Duration.ofHours(1);

    /** After a fault of the machine, such as a full disk, and while the program is down: whoever has repaired it should not wait long. */
    private static final Duration MACHINE_RETRY_MAX = Duration.ofSeconds(30);

    /** How often a program is given content that it refuses. */
    private static final int REFUSALS_MAX = 2;

    private enum State {
        /** New values wait for their first attempt. */
        CHANGED,
        INSTALLED,
        RETRYING,
        GIVEN_UP
    }

    private final List<ManagedFile> files;
    private final CheckDirectories checkDirectories;
    private final Backoff retry;
    private final Backoff reloadRetry;
    private State state = State.CHANGED;
    private int refusals;

    private FileGroup(List<ManagedFile> files, CheckDirectories checkDirectories, LongSupplier nanoTime) {
        this.files = files;
        this.checkDirectories = checkDirectories;
        this.retry = new Backoff(nanoTime);
        this.reloadRetry = new Backoff(nanoTime);
    }

    static List<FileGroup> of(List<ManagedFile> all, CheckDirectories checkDirectories, LongSupplier nanoTime) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        file -> file.reload()
                                .<Object>map(reload -> reload.line().strip())
                                .orElse(file),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(files -> new FileGroup(files, checkDirectories, nanoTime))
                .toList();
    }

    /**
     * Returns whether a change waits for {@link #update}. Equal content that is written again gets a new chance, but replaces no edit: a
     * promotion or a new seal key writes values too.
     */
    boolean render(LayeredValues values) {
        List<Change> changes = files.stream().map(file -> file.render(values)).toList();
        if (changes.contains(Change.CONTENT)) {
            restart(State.CHANGED);
        } else if (changes.contains(Change.REWRITE) && (state == State.RETRYING || state == State.GIVEN_UP)) {
            restart(State.RETRYING);
        }
        return state == State.CHANGED;
    }

    private void restart(State next) {
        state = next;
        refusals = 0;
        retry.reset();
    }

    /** Brings deleted files back, and installs the content or repeats the reload if that is due. Returns whether it has tried to install. */
    boolean update() throws InterruptedException {
        compareWithDisk();
        if (state == State.CHANGED || nanosUntilRetry() <= 0) {
            install();
            return true;
        } else if (nanosUntilReloadRetry() <= 0) {
            repeatReload();
        }
        return false;
    }

    private void install() throws InterruptedException {
        Installation installation = new Installation(files, checkDirectories);
        Outcome outcome = installation.run();
        if (outcome == Outcome.INSTALLED) {
            state = State.INSTALLED;
        } else if (outcome == Outcome.REFUSED_BY_PROGRAM && ++refusals >= REFUSALS_MAX) {
            giveUp();
        } else {
            retryLater(outcome == Outcome.BLOCKED ? MACHINE_RETRY_MAX : RETRY_MAX);
        }
        if (outcome == Outcome.INSTALLED && installation.hasRunReload()) {
            reloadRetry.reset();
            reloadRetry.postpone(MACHINE_RETRY_MAX);
        } else if (nanosUntilReloadRetry() <= 0) {
            repeatReload(); // as after a start with a corrected command
        }
    }

    /** Only a reload that passes shows that the program has the files: it may have been running all the time. */
    private void repeatReload() throws InterruptedException {
        boolean hasPassed = new Installation(files, checkDirectories).repeatReload();
        reloadRetry.postpone(hasPassed ? MACHINE_RETRY_MAX : RETRY_MAX);
    }

    private void compareWithDisk() throws InterruptedException {
        List<ManagedFile> rewritten =
                files.stream().filter(file -> file.target().compareWithDisk()).toList();
        if (!rewritten.isEmpty()
                && !new Installation(files, checkDirectories).reloadFor(rewritten)
                && state != State.CHANGED) {
            retryLater(Backoff.DELAY_MIN);
        }
    }

    private void giveUp() {
        state = State.GIVEN_UP;
        for (ManagedFile file : files) {
            RejectedException reason = file.rejection();
            if (reason != null) {
                file.onAttempt(reason.with("the old file works, so the agent retries only if you put the value again"));
            }
        }
    }

    private void retryLater(Duration longest) {
        state = State.RETRYING;
        retry.postpone(longest);
    }

    /** {@code Long.MAX_VALUE} if nothing is planned. */
    long nanosUntilDue() {
        return Math.min(nanosUntilRetry(), nanosUntilReloadRetry());
    }

    private long nanosUntilRetry() {
        return state == State.RETRYING && isUnedited() ? retry.nanosLeft() : Long.MAX_VALUE;
    }

    private long nanosUntilReloadRetry() {
        boolean isPlanned = files.stream().anyMatch(ManagedFile::isReloadPending) && isUnedited();
        return isPlanned ? reloadRetry.nanosLeft() : Long.MAX_VALUE;
    }

    /** An edit may be the emergency fix for this very failure, so no retry replaces it. It is unchecked, so no repetition loads it. */
    private boolean isUnedited() {
        return files.stream().allMatch(file -> file.target().drift() == null);
    }
}
