/**
 * Grants as they are stored, and the check of each command against them. Pure, like the rest of the state machine; proving who a caller is
 * stays out. Read {@link dev.confab.internal.state.access.Caller} first.
 */
@NullMarked
package dev.confab.internal.state.access;

import org.jspecify.annotations.NullMarked;
