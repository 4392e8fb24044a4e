/**
 * A log of opaque records on disk that knows what it acknowledged, the vote and the snapshots beside it. What the records mean stays out, and so
 * does the engine. Read {@link dev.confab.internal.journal.Journal} first.
 */
@NullMarked
package dev.confab.internal.journal;

import org.jspecify.annotations.NullMarked;
