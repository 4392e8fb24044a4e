package dev.confab.internal.backup;

import java.time.Instant;
import java.util.Comparator;

/**
 * A backup in the directory, as its name describes it. Immutable.
 *
 * @param file the name with its location, for messages
 * @param written by the clock of the node that wrote it
 */
record StoredBackup(String name, String file, long generation, long revision, Instant written) {

    /** Clocks differ, so the time only breaks ties between backups of the same state. */
    static final Comparator<StoredBackup> OLDEST_FIRST = Comparator.comparingLong(StoredBackup::generation)
            .thenComparingLong(StoredBackup::revision)
            .thenComparing(StoredBackup::written);
}
