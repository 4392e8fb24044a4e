/**
 * Each node's own record of the commits that it applied, in memory or on its disk, and the reads of it. Read {@link
 * dev.confab.internal.history.History} first: {@code HistoryState} is what it knows, {@code LockedHistoryState} has the lock, {@code
 * HistoryStore} the files, {@code HistoryReads} what is read. On a node that keeps only the newest commits, {@code OnDemandReads}
 * follows {@code Trail}s through {@code FetchedCommits}.
 */
@NullMarked
package dev.confab.internal.history;

import org.jspecify.annotations.NullMarked;
