/**
 * What was: the history of a namespace, the audit, comparisons, and how much a node keeps. Read {@link
 * dev.confab.history.HistoryPage} and {@link dev.confab.history.AuditEntry} first; {@link dev.confab.history.HistoryOptions} has the bounds.
 */
@NullMarked
package dev.confab.history;

import org.jspecify.annotations.NullMarked;
