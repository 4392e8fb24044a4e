/**
 * Keeps a file from undoing a rollback, an undo or a {@code flag off}, for plans, imports and file sources alike. Reading files and writing
 * stay out. Read {@link dev.confab.internal.emergency.StepGuard} first.
 */
@NullMarked
package dev.confab.internal.emergency;

import org.jspecify.annotations.NullMarked;
