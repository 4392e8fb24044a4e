/**
 * The configuration and the rules by which it changes: state + command → commit. Pure and deterministic: no clock, thread, socket or random
 * source. Read {@link dev.confab.internal.state.State} first, then {@link dev.confab.internal.state.StateMachine}.
 */
@NullMarked
package dev.confab.internal.state;

import org.jspecify.annotations.NullMarked;
