package dev.confab.internal.raft;

import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Request;
import java.time.Instant;

/**
 * A request that a limit or a condition forbade. Immutable.
 *
 * @param proposed the clock of the leader that put it into the log
 */
public record RejectedRequest(Instant proposed, Request request, Decision decision) {}
