package dev.confab.internal.raft.guard;

import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;

/** What a guard says to a request. Immutable. */
public sealed interface GuardDecision {

    /** It may go on, as it is or as another one in its place. */
    record Pass(RaftRequest request) implements GuardDecision {}

    /** It goes no further: this is the answer. */
    record Answer(RaftResponse response) implements GuardDecision {}

    /** It goes no further, and whoever asked hears of a failure. */
    record Refusal(String why) implements GuardDecision {}
}
