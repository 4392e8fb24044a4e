/**
 * The agreement: what a voter takes, and what it says was committed. This package and those below it are the only ones that name Atomix. Read
 * {@link dev.confab.internal.raft.Ledger} first, then {@link dev.confab.internal.raft.RaftLedger}.
 */
@NullMarked
package dev.confab.internal.raft;

import org.jspecify.annotations.NullMarked;
