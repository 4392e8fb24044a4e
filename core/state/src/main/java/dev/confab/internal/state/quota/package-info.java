/**
 * Quotas as they are stored, what each prefix uses, and the check of each commit against them. Pure, like the rest of the state machine.
 * Read {@link dev.confab.internal.state.quota.Quotas} first.
 */
@NullMarked
package dev.confab.internal.state.quota;

import org.jspecify.annotations.NullMarked;
