package dev.confab.internal.backup;

import java.util.List;
import java.util.Optional;

/**
 * The files of one cluster name in the directory. Immutable.
 *
 * @param backups oldest first
 * @param heartbeats the generations that have one
 * @param claimed the highest generation, including those that were claimed and never begun
 * @param files the names of all of them
 */
record Listing(List<StoredBackup> backups, List<Long> heartbeats, long claimed, List<String> files) {

    /** The highest generation that was begun; 0 if there is none. */
    long generation() {
        return heartbeats.stream().reduce(newest().map(StoredBackup::generation).orElse(0L), Math::max);
    }

    boolean hasPendingClaim() {
        return claimed > generation();
    }

    Optional<StoredBackup> newest() {
        return backups.isEmpty() ? Optional.empty() : Optional.of(backups.get(backups.size() - 1));
    }

    List<StoredBackup> newestFirst() {
        return backups.stream().sorted(StoredBackup.OLDEST_FIRST.reversed()).toList();
    }

    /** The newest backup, if the highest generation wrote it. */
    Optional<StoredBackup> newestOfGeneration() {
        return newest().filter(backup -> backup.generation() == generation());
    }
}
