/**
 * Outcomes of writes, conditions, limits, and what goes wrong. Read {@link dev.confab.model.Outcome} first, then the exceptions: one
 * for each thing that a caller can do about a failure.
 */
@NullMarked
package dev.confab.model;

import org.jspecify.annotations.NullMarked;
