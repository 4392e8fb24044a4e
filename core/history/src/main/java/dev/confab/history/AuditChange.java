package dev.confab.history;

import java.util.Optional;
import java.util.Set;

/**
 * What became of one key, or was to become of it, named as what it is. In place of a value under a sealed prefix it has {@code
 * <sealed:key id>}, or {@code <not sealed yet>} if that was stored in the clear. Immutable.
 *
 * @param what {@code value}; or {@code label}, {@code rollback}, {@code compaction} of what was, or with a key a stored bound of the history, {@code expiry} of a temporary value,
 *     {@code scheduled} for a change that takes effect later, {@code rollout} with its {@code candidate} and {@code rollout-label}, {@code pinned-voter}, {@code grant},
 *     {@code dropped} for each key of a scheduled change that was dropped, {@code limit} with its name as the key, {@code rules} for their version,
 *     {@code order} if only that changed, {@code ended-step} for an emergency step that a file has ended, {@code access-mode}, {@code seal} with the ids of the old and the new key, or what else Confab keeps of the namespace
 * @param namespace the one that it concerns, {@code .confab/*} for all, or {@code *} for a grant, the mode, a limit or the rules; empty for a scheduled change or rollout, which may concern several
 * @param key the key, the label's name, the principal of a grant, or the id of the scheduled change or rollout; empty if it concerns the namespace as a whole
 * @param before absent where there was none, and where the change was refused. If the history lacks the earlier limits, all are listed without it
 * @param after absent where it was removed, and where the change was refused
 */
public record AuditChange(String what, String namespace, String key, Optional<String> before, Optional<String> after) {

    private static final String VALUE = "value";
    private static final Set<String> BARE = Set.of(
            "label",
            "rollback",
            "compaction",
            "ended-step",
            "expiry",
            "scheduled",
            "rollout",
            "grant",
            "access-mode",
            "seal",
            "exact-read",
            "quota",
            "order",
            "rollout-note",
            "limit",
            "rules");

    /** What it shows has no value of the application's in it, and nothing is to be hidden. */
    boolean isBare() {
        return BARE.contains(what);
    }

    private boolean isValue() {
        return what.equals(VALUE);
    }

    /** What, where and which key; values stay out of logs. */
    @Override
    public String toString() {
        String where = namespace + (namespace.isEmpty() || key.isEmpty() ? "" : " ") + key;
        return (isValue() ? "" : what + " of ") + where;
    }
}
