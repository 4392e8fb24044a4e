package dev.confab.writemodel;

import dev.confab.history.AuditEntry;
import java.util.Map;
import java.util.Optional;

/**
 * What the effect of a write works with.
 *
 * @param state the copy of the newest state that it changes
 * @param seenRevision what the writing node had when it was called
 * @param earlierCallsRevision the last commit of the calls before it
 * @param commit the write's entry in the audit log, if it has one
 */
record Context(
        Model model,
        Map<Space, Content> state,
        Space space,
        long seenRevision,
        long earlierCallsRevision,
        Optional<AuditEntry> commit) {

    /** The write's namespace on a node that is up to date. */
    Content now() {
        return in(space);
    }

    Content in(Space other) {
        return state.get(other);
    }

    Content at(long revision) {
        return model.at(revision, space);
    }

    /** The write's namespace in its node's own copy, at the call. */
    Content seen() {
        return at(seenRevision);
    }
}
