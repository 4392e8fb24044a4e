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
 * useless without its key. This class decides when an {@link Installation} is tried. Confined to one thread.
 */
final class FileGroup {
    /** A failure may be temporary. The delay doubles, since reloads are disruptive. */
    private static final Duration RETRY_MIN = Duration.ofSeconds(2);

    private static final Duration RETRY_MAX = Duration.ofHours(1);

    /** After a fault of the machine, such as a full disk: whoever has repaired it should not wait long. */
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
    private final LongSupplier nanoTime;
    private State state = State.CHANGED;
    private int refusals;
    private long delayNanos;
    private long retryAtNanos;

    private FileGroup(List<ManagedFile> files, CheckDirectories checkDirectories, LongSupplier nanoTime) {
        this.files = files;
        this.checkDirectories = checkDirectories;
        this.nanoTime = nanoTime;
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
        delayNanos = 0;
        retryAtNanos = nanoTime.getAsLong();
    }

    /** Brings deleted files back, and installs the content if that is due. Returns whether it has tried to. */
    boolean update() throws InterruptedException {
        compareWithDisk();
        if (state != State.CHANGED && nanosUntilRetry() > 0) {
            return false;
        }
        Outcome outcome = new Installation(files, checkDirectories).run();
        if (outcome == Outcome.INSTALLED) {
            state = State.INSTALLED;
        } else if (outcome == Outcome.REFUSED_BY_PROGRAM && ++refusals >= REFUSALS_MAX) {
            giveUp();
        } else {
            retryLater(outcome == Outcome.BLOCKED ? MACHINE_RETRY_MAX : RETRY_MAX);
        }
        return true;
    }

    private void compareWithDisk() throws InterruptedException {
        List<ManagedFile> rewritten =
                files.stream().filter(file -> file.target().compareWithDisk()).toList();
        if (!rewritten.isEmpty()
                && !new Installation(files, checkDirectories).reloadFor(rewritten)
                && state != State.CHANGED) {
            retryLater(RETRY_MIN);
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
        delayNanos = Math.min(Math.max(2 * delayNanos, RETRY_MIN.toNanos()), longest.toNanos());
        retryAtNanos = nanoTime.getAsLong() + delayNanos;
    }

    /** {@code Long.MAX_VALUE} if none is planned. A retry replaces no edit, which may be the emergency fix for this very failure. */
    long nanosUntilRetry() {
        boolean isPlanned = state == State.RETRYING
                && files.stream().allMatch(file -> file.target().drift() == null);
        return isPlanned ? retryAtNanos - nanoTime.getAsLong() : Long.MAX_VALUE;
    }
}
