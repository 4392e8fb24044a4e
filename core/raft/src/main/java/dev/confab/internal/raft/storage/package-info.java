/**
 * The engine's log, vote and snapshots, on a {@link dev.confab.internal.journal.Journal}. Read {@code RaftFiles} first.
 */
@NullMarked
package dev.confab.internal.raft.storage;

import org.jspecify.annotations.NullMarked;
