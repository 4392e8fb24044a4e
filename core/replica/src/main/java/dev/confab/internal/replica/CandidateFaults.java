package dev.confab.internal.replica;

/** Hears that the application failed on a candidate. Called on any thread; must not block. */
@FunctionalInterface
public interface CandidateFaults {

    CandidateFaults IGNORED = (rollout, fault) -> {};

    /** @param fault what happened, without the value */
    void report(String rollout, String fault);
}
