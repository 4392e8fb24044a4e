package dev.confab.internal.statuspage;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.internal.statuspage.StatusReport.Change;
import dev.confab.internal.statuspage.StatusReport.KeyChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects what the page shows of one commit or refusal. Its memory does not grow with the number of changes. Confined to one thread. */
final class ChangeReader {

    private static final int KEYS_MAX = 8;
    private static final int VALUE_CHARS_MAX = 80;
    private static final String VALUE = "value";

    /** Rollouts have a section of their own, and their steps would push out all else. */
    private static final Set<String> UNLISTED = Set.of("compaction", "rollout", "rollout-label", "candidate");

    /** Their values are rights, modes and the ids of keys. No rollback undoes them. */
    private static final Set<String> ACCESS = Set.of("grant", "access-mode", "seal");

    private final FirstKeys keys = new FirstKeys();

    /** Shown only if nothing else changed: temporary values are listed among the pending changes. */
    private final FirstKeys expiries = new FirstKeys();

    private final Undo undo = new Undo();

    void add(AuditChange change) {
        if (!UNLISTED.contains(change.what())) {
            (change.what().equals("expiry") ? expiries : keys).add(change);
        }
        if (change.what().equals(VALUE)) {
            undo.add(change.namespace(), change.key());
        }
    }

    /** Returns that entry with the changes that were added; empty if Confab made all of them by itself. */
    Optional<Change> change(AuditEntry entry) {
        FirstKeys shown = keys.count > 0 ? keys : expiries;
        if (shown.count == 0) {
            return Optional.empty();
        }
        return Optional.of(new Change(
                entry.revision(),
                entry.time(),
                Excerpt.of(entry.author()),
                entry.node(),
                Excerpt.of(entry.reason()),
                entry.refusal().map(Excerpt::ofMessage).orElse(null),
                List.copyOf(shown.first),
                shown.count,
                entry.isCommitted() ? undo.commands(entry.revision() - 1) : List.of(),
                entry.isCommitted() ? undo.note() : null));
    }

    static KeyChange keyChange(AuditChange change) {
        String step = change.before().isEmpty() ? "added" : change.after().isEmpty() ? "removed" : "changed";
        return new KeyChange(
                change.what(),
                Excerpt.of(change.namespace()),
                Excerpt.of(change.key()),
                step,
                shown(change, change.before()),
                shown(change, change.after()));
    }

    private static @Nullable String shown(AuditChange change, Optional<String> value) {
        if (ACCESS.contains(change.what())) {
            return value.map(Excerpt::of).orElse(null);
        } else if (!change.what().equals(VALUE) || value.isEmpty()) {
            return null;
        }
        return Excerpt.ofValue(change.key(), value.get(), VALUE_CHARS_MAX);
    }

    private static final class FirstKeys {

        private final List<KeyChange> first = new ArrayList<>();
        private int count;

        void add(AuditChange change) {
            if (count++ < KEYS_MAX) {
                first.add(keyChange(change));
            }
        }
    }
}
