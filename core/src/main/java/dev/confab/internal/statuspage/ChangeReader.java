package dev.confab.internal.statuspage;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.internal.statuspage.StatusReport.Change;
import dev.confab.internal.statuspage.StatusReport.KeyChange;
import dev.confab.internal.text.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Picks what people want to know out of the audit, with the commands that undo it. */
final class ChangeReader {

    private static final int CHANGES_MAX = 6;
    private static final int KEYS_MAX = 8;
    private static final int NAMESPACES_MAX = 5;
    private static final int VALUE_CHARS_MAX = 80;
    private static final String VALUE = "value";

    /** Rollouts have a section of their own, and their steps would push out all else. */
    private static final Set<String> UNLISTED = Set.of("compaction", "rollout", "candidate");

    private ChangeReader() {}

    /** Returns the first of those entries, without what Confab does by itself. */
    static List<Change> read(List<AuditEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.changes().stream().anyMatch(change -> !UNLISTED.contains(change.what())))
                .limit(CHANGES_MAX)
                .map(ChangeReader::change)
                .toList();
    }

    private static Change change(AuditEntry entry) {
        List<AuditChange> keys = keys(entry);
        return new Change(
                entry.revision(),
                entry.time(),
                Excerpt.of(entry.author()),
                entry.node(),
                Excerpt.of(entry.reason()),
                entry.refusal().map(Excerpt::of).orElse(null),
                keys.stream().limit(KEYS_MAX).map(ChangeReader::keyChange).toList(),
                keys.size(),
                entry.isCommitted() ? undo(entry) : List.of());
    }

    /** Without the note that a value is temporary: it is among what is pending. */
    private static List<AuditChange> keys(AuditEntry entry) {
        List<AuditChange> keys = entry.changes().stream()
                .filter(change -> !change.what().equals("expiry") && !UNLISTED.contains(change.what()))
                .toList();
        return keys.isEmpty() ? entry.changes() : keys;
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
        if (!change.what().equals(VALUE) || value.isEmpty()) {
            return null;
        }
        return Excerpt.of(Passwords.shown(change.key(), value.get()), VALUE_CHARS_MAX);
    }

    /** One command for each namespace. */
    private static List<String> undo(AuditEntry entry) {
        Map<String, List<String>> keys = new TreeMap<>();
        entry.changes().stream()
                .filter(change -> change.what().equals(VALUE))
                .forEach(change -> keys.computeIfAbsent(change.namespace(), name -> new ArrayList<>())
                        .add(change.key()));
        return keys.entrySet().stream()
                .limit(NAMESPACES_MAX)
                .map(changed -> ShellCommand.rollback(changed.getKey(), changed.getValue(), entry.revision() - 1))
                .toList();
    }
}
