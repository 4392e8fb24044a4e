package dev.confab.internal.history;

import dev.confab.access.Grant;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.RolloutText;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.VersionedValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes the entries of the audit, in which a change of a system namespace is named as what it is. */
final class AuditEntries {

    /** What was refused at a revision came after the commit of that revision. */
    static final Comparator<AuditEntry> NEWEST_FIRST =
            Comparator.comparingLong(AuditEntry::revision).reversed().thenComparing(AuditEntry::isCommitted);

    /** Stands for the candidate that removes its key. */
    static final String REMOVAL = "(remove)";

    private static final String PENDING = "pending";

    private AuditEntries() {}

    /** @param settingsBefore gives the settings before a revision, and is asked only for a commit that sets them */
    static AuditEntry of(CommitRecord commitRecord, LongFunction<Optional<ClusterSettings>> settingsBefore) {
        Commit commit = commitRecord.commit();
        List<AuditChange> changes = new ArrayList<>(commit.changes().size());
        for (int i = 0; i < commit.changes().size(); i++) {
            Change change = commit.changes().get(i);
            Optional<String> before =
                    Optional.ofNullable(commitRecord.replaced().get(i)).map(VersionedValue::value);
            if (isShown(change.namespace()) && !EndedSteps.isOffMark(change)) {
                changes.add(change(change.namespace(), change.key(), before, change.value()));
            }
        }
        addReorderings(commit, changes);
        commitRecord
                .droppedKeys()
                .forEach((namespace, keys) -> keys.forEach(key ->
                        changes.add(new AuditChange("dropped", namespace, key, Optional.empty(), Optional.empty()))));
        commit.settings()
                .ifPresent(after ->
                        changes.addAll(SettingsChanges.between(settingsBefore.apply(commit.revision()), after)));
        return of(commit.revision(), commit.time(), commit.cause(), null, changes);
    }

    /** Whether the audit lists the changes of that namespace one by one. */
    static boolean isShown(String namespace) {
        return !SystemNamespaces.isQuotaUse(namespace)
                && (!SystemNamespaces.isOrder(namespace) || EndedSteps.ownerOf(namespace) != null);
    }

    /**
     * Whether a change of that stored namespace may be listed under a name that passes the test, or under none. False for the notes of
     * rollbacks, whose names {@link Rollbacks} knows.
     */
    static boolean mayName(String stored, Predicate<String> names) {
        String subject = Objects.requireNonNullElse(EndedSteps.ownerOf(stored), SystemNamespaces.subject(stored));
        boolean isShared = SystemNamespaces.isReserved(subject) || stored.equals(SystemNamespaces.ROLLOUT_LABELS);
        return !SystemNamespaces.isNote(stored) && (isShared || names.test(subject));
    }

    /** A namespace of which only the order changes is named once, or nothing would say what the commit did. */
    private static void addReorderings(Commit commit, List<AuditChange> changes) {
        Set<String> named = changes.stream().map(AuditChange::namespace).collect(Collectors.toCollection(HashSet::new));
        for (Change change : commit.changes()) {
            String subject = SystemNamespaces.subject(change.namespace());
            if (SystemNamespaces.isOrder(change.namespace()) && !isShown(change.namespace()) && named.add(subject)) {
                changes.add(reordering(subject));
            }
        }
    }

    static AuditChange reordering(String namespace) {
        return new AuditChange("order", namespace, "", Optional.empty(), Optional.of("changed"));
    }

    static AuditEntry of(
            long revision, Instant time, Cause cause, @Nullable String refusal, List<AuditChange> changes) {
        return new AuditEntry(
                revision, time, cause.author(), cause.node(), cause.reason(), Optional.ofNullable(refusal), changes);
    }

    static AuditChange change(String namespace, String key, Optional<String> before, Optional<String> after) {
        if (!SystemNamespaces.isReserved(namespace)) {
            return new AuditChange("value", namespace, key, before, after);
        }
        String subject = SystemNamespaces.subject(namespace);
        Texts texts = new Texts(before, after);
        String owner = EndedSteps.ownerOf(namespace);
        if (owner != null) {
            return texts.shown("ended-step", owner, key.split("-", 2)[0], text -> "ended");
        }
        if (SystemNamespaces.isPending(namespace)) {
            // without what is kept to come: there are values in it, of any keys
            return SystemNamespaces.isExpiry(namespace)
                    ? texts.shown("expiry", subject, key, text -> PENDING)
                    : texts.shown("scheduled", "", key, text -> PENDING);
        }
        if (namespace.equals(SystemNamespaces.ROLLOUTS) || namespace.equals(SystemNamespaces.ENDED_ROLLOUTS)) {
            return texts.shown("rollout", "", key, text -> rollout(key, text));
        }
        if (namespace.equals(SystemNamespaces.ROLLOUT_LABELS)) {
            return texts.shown("rollout-label", "", key, AuditEntries::labels);
        }
        if (SystemNamespaces.isCandidates(namespace)) {
            return texts.shown("candidate", subject, key, AuditEntries::candidate);
        }
        if (SystemNamespaces.isRolloutNotes(namespace)) { // a digest would let a masked password be guessed
            return texts.shown("rollout-note", subject, key, text -> "noted");
        }
        if (SystemNamespaces.isAccess(namespace)) {
            return new AuditChange("grant", subject, key, before, after);
        }
        if (SystemNamespaces.isSealRecord(namespace)) {
            return texts.shown("seal", subject, "", AuditEntries::keyId);
        }
        if (namespace.equals(SystemNamespaces.ACCESS_MODE)) {
            return new AuditChange("access-mode", Grant.EVERYTHING, "", before, after);
        }
        String path = namespace.substring(SystemNamespaces.PREFIX.length());
        int slash = path.indexOf('/');
        return slash < 0
                ? new AuditChange(singular(path), key, "", before, after)
                : new AuditChange(singular(path.substring(0, slash)), subject, key, before, after);
    }

    /** The stored texts of one key, before and after a change. */
    private record Texts(Optional<String> before, Optional<String> after) {

        AuditChange shown(String what, String namespace, String key, UnaryOperator<String> display) {
            return new AuditChange(what, namespace, key, before.map(display), after.map(display));
        }
    }

    private static String rollout(String id, String text) {
        try {
            return RolloutText.rollout(id, 0, text).summaryWithoutLabel();
        } catch (MalformedException e) {
            return "of a later release";
        }
    }

    private static String labels(String text) {
        try {
            return String.join(", ", RolloutText.labels(text));
        } catch (MalformedException e) {
            return "of a later release";
        }
    }

    /** Before rules 4 any text could be written there. */
    private static String keyId(String publicKey) {
        try {
            return SealedText.keyId(Base64.getDecoder().decode(publicKey));
        } catch (IllegalArgumentException e) {
            return "(no key)";
        }
    }

    private static String candidate(String text) {
        return Objects.requireNonNullElse(RolloutText.candidate(text), REMOVAL);
    }

    /** What is kept of namespaces lies under {@code labels}, {@code rollbacks} and the like. */
    private static String singular(String room) {
        return room.endsWith("s") ? room.substring(0, room.length() - 1) : room;
    }
}
