/**
 * Keeps the engine from what it must not do: one small class for each defect, named for what it prevents. Read {@code RaftGuard} first, then
 * {@code RaftGuards} for their order.
 */
@NullMarked
package dev.confab.internal.raft.guard;

import org.jspecify.annotations.NullMarked;
