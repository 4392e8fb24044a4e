/**
 * Runs Atomix on our files, threads and transport. Read {@code Engine} first, then {@code RaftMessages} and {@code GuardedRaftContext}.
 */
@NullMarked
package dev.confab.internal.raft.engine;

import org.jspecify.annotations.NullMarked;
