package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.Comparison;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.KeyMove;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import dev.confab.internal.api.message.HistoryMessages;
import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.CommitPage;
import dev.confab.internal.api.message.HistoryMessages.CommitView;
import dev.confab.internal.api.message.HistoryMessages.Hole;
import dev.confab.internal.history.SealedAudit;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.rollout.RolloutPhase;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads the past as it is stored. */
final class HistoryOperations {

    private static final Set<String> BEYOND_EXACT_READ =
            Set.of("grant", "exact-read", "quota", "candidate", "rollout-note");

    private HistoryOperations() {}

    static Record history(Call call) {
        HistoryPager.awaitUpTo(call);
        String namespace = call.readableNamespace();
        String key = call.query().find("key").orElse(null);
        List<CommitView> commits = new ArrayList<>();
        Set<HistoryRange> holes = new LinkedHashSet<>();
        HistoryPager pager = new HistoryPager(call, namespace, key);
        while (pager.hasRoom()) {
            HistoryPage page = call.node().history().page(namespace, key, pager.nextPiece());
            page.commits().forEach(past -> {
                if (pager.admit(
                        past.revision(),
                        past.changes().stream()
                                .map(step -> new ChangeView(step.key(), step.oldValue(), step.newValue())))) {
                    past.moves().forEach(move -> call.reserveEntries(move.keys().size()));
                    commits.add(commit(call, past));
                }
            });
            holes.addAll(page.holes());
            pager.goOnAt(page.next(), page.oldestReadable());
        }
        return new CommitPage(
                call.state().seals().covers(namespace), commits, views(holes), pager.beginning(), pager.next());
    }

    private static List<Hole> views(Set<HistoryRange> holes) {
        return holes.stream()
                .map(hole -> new Hole(hole.after() + 1, hole.upTo()))
                .toList();
    }

    private static CommitView commit(Call call, PastCommit commit) {
        return new CommitView(
                commit.revision(),
                commit.time(),
                commit.author(),
                commit.node(),
                new NoteTexts(call).reasonOf(commit.revision(), commit.reason()),
                commit.rollbackTo().stream().boxed().findFirst(),
                commit.rolledBackBy().stream().boxed().findFirst(),
                commit.changes().stream()
                        .map(step -> new ChangeView(
                                step.key(), step.oldValue(), step.newValue(), Optional.of(step.version())))
                        .toList(),
                commit.moves(),
                commit.expiries(),
                commit.droppedKeys(),
                commit.brokenRules());
    }

    /** The commits of all namespaces, each with the changes that the caller may read. Those without any are left out. */
    static Record audit(Call call) {
        HistoryPager.awaitUpTo(call);
        boolean readsAll = call.mayRead(Grant.EVERYTHING);
        List<AuditedCommit> commits = new ArrayList<>();
        Set<HistoryRange> holes = new LinkedHashSet<>();
        Optional<String> in = call.query().find("in").map(Prefixes::require);
        // Checks the grants too: otherwise the end of a page would reveal commits that the caller may not read.
        Predicate<String> names = in.isEmpty() ? null : name -> Prefixes.covers(in.get(), name) && call.mayRead(name);
        HistoryPager pager = new HistoryPager(call, null, null);
        HistoryRange asked = HistoryRange.last(1).upTo(pager.next().orElseThrow());
        while (pager.hasRoom()) {
            AuditPage page = new SealedAudit(call.node().replica().state())
                    .hide(call.node().history().audit(pager.nextAuditPiece(names), names));
            for (AuditEntry entry : page.entries()) {
                List<AuditChange> changes = readsAll ? entry.changes() : readable(call, entry);
                if (entry.isCommitted()
                        && (readsAll || !changes.isEmpty())
                        && in.map(path -> concerns(changes, path)).orElse(true)
                        && pager.admit(
                                entry.revision(),
                                changes.stream().map(one -> new ChangeView(one.key(), one.before(), one.after())))) {
                    commits.add(new AuditedCommit(
                            entry.revision(),
                            entry.time(),
                            entry.author(),
                            entry.node(),
                            new NoteTexts(call).reasonOf(entry),
                            changes,
                            moves(call, entry.revision(), changes),
                            !canUndo(call, entry)));
                }
            }
            holes.addAll(page.holes());
            pager.goOnAt(page.next(), page.oldestReadable());
        }
        Optional<Long> dropped =
                call.node().history().newestDropped(asked.after(pager.next().orElse(0L)));
        return new AuditView(commits, views(holes), dropped, pager.beginning(), pager.next());
    }

    /** A commit that only schedules a change or controls a rollout names no namespace, and may concern any. */
    private static boolean concerns(List<AuditChange> changes, String path) {
        return changes.stream().anyMatch(change -> Prefixes.covers(path, change.namespace()))
                || (!changes.isEmpty()
                        && changes.stream()
                                .allMatch(change -> change.namespace().isEmpty()));
    }

    /** A rollout is named beside the changes that it explains, to those who may read all of it. For its end, see {@link #maySeeEnds}. */
    private static List<AuditChange> readable(Call call, AuditEntry entry) {
        boolean seesEnds = maySeeEnds(call, entry);
        if (!seesEnds && entry.changes().stream().noneMatch(change -> mayRead(call, change))) {
            return List.of();
        }
        return entry.changes().stream()
                .filter(change ->
                        mayRead(call, change) || (seesEnds && isEnd(change)) || isReadableRollout(call, change))
                .toList();
    }

    /**
     * An end removes the rollout's candidates, so it needs no record that the cluster may have forgotten. If a write ends several, it is
     * unknown which had which namespaces, so the caller must read them all.
     */
    private static boolean maySeeEnds(Call call, AuditEntry entry) {
        long ends = entry.changes().stream().filter(HistoryOperations::isEnd).count();
        List<String> namespaces = entry.changes().stream()
                .filter(change ->
                        change.what().equals("candidate") && change.after().isEmpty())
                .map(AuditChange::namespace)
                .distinct()
                .toList();
        return !namespaces.isEmpty()
                && (namespaces.stream().allMatch(call::mayRead)
                        || (ends == 1 && namespaces.stream().anyMatch(call::mayReadBelow)));
    }

    private static boolean isEnd(AuditChange change) {
        String phase = change.what().equals("rollout") ? change.after().orElse("") : "";
        return phase.startsWith(RolloutPhase.ABORTED.toString()) || phase.startsWith(RolloutPhase.PROMOTED.toString());
    }

    private static boolean isReadableRollout(Call call, AuditChange change) {
        return change.what().equals("rollout")
                && Rollouts.find(call.state(), change.key())
                        .filter(rollout -> rollout.namespaces().stream().allMatch(call::mayReadBelow))
                        .isPresent();
    }

    /** An undo reads each namespace of the commit as it was before. */
    private static boolean canUndo(Call call, AuditEntry entry) {
        return entry.changes().stream()
                .filter(change -> change.what().equals("value") || change.what().equals("order"))
                .map(AuditChange::namespace)
                .distinct()
                .allMatch(name -> call.mayRead(name) && call.node().history().oldestReadable(name) < entry.revision());
    }

    /** By namespace, those of a commit that stored an order. Other commits move no key that was there. */
    private static Map<String, List<KeyMove>> moves(Call call, long revision, List<AuditChange> changes) {
        Map<String, List<KeyMove>> moves = new TreeMap<>();
        changes.stream()
                .map(AuditChange::namespace)
                .distinct()
                .filter(name -> !name.isEmpty() && call.mayRead(name))
                .forEach(name -> moves.put(name, call.node().history().reorderings(name, revision)));
        moves.values().removeIf(List::isEmpty);
        moves.values()
                .forEach(all ->
                        all.forEach(move -> call.reserveEntries(move.keys().size())));
        return moves;
    }

    /** Scheduled changes and rollouts have no namespace in the audit, since they may concern several. The grants and rollouts of a shared layer may concern other tenants. */
    private static boolean mayRead(Call call, AuditChange change) {
        if (HistoryMessages.isPause(change)) { // whoever reads a part of the rollout may have to act
            return Rollouts.find(call.state(), change.key()).stream()
                    .anyMatch(rollout -> rollout.namespaces().stream().anyMatch(call::mayReadBelow));
        } else if (change.namespace().isEmpty() || SystemNamespaces.isReserved(change.namespace())) {
            return call.mayRead(Grant.EVERYTHING);
        }
        return BEYOND_EXACT_READ.contains(change.what())
                ? call.mayReadBelow(change.namespace())
                : call.mayRead(change.namespace());
    }

    static Record difference(Call call) {
        String namespace = call.readableNamespace();
        State state = call.state();
        Optional<String> other = call.query().find("with").map(call::requireReadable);
        Optional<String> from = call.query().find("from");
        Optional<String> to = call.query().find("to");
        if (other.isPresent() ? from.or(() -> to).isPresent() : from.isEmpty()) {
            throw new IllegalArgumentException(
                    "expected either the parameter from, perhaps with to, or the parameter with");
        }
        Comparison comparison = other.isPresent()
                ? Views.comparison(call, namespace, other.get())
                : Comparison.of(at(call, namespace, from), at(call, namespace, to));
        boolean isSealed = state.seals().covers(namespace)
                || other.filter(state.seals()::covers).isPresent();
        return Views.difference(state, namespace, comparison, isSealed);
    }

    /** Without a moment, as it is now. */
    private static PastView at(Call call, String namespace, Optional<String> moment) {
        long revision = moment.map(text -> revision(call, namespace, text))
                .orElse(call.state().revision());
        call.reserve(call.node().history().recordBytesAt(namespace, revision));
        call.reserveEntries(2L * call.state().namespace(namespace).size());
        return call.node().history().at(namespace, revision);
    }

    /** Returns the revision of a moment: a revision, a time or a label. */
    static long revision(Call call, String namespace, String moment) {
        if (moment.matches("\\d{1,18}")) {
            return Long.parseLong(moment);
        } else if (moment.matches("\\d{4}-\\d{2}-\\d{2}T.*:.*")) {
            return call.node().revisionAt(namespace, Query.time("a moment", moment));
        }
        Map<String, Long> labels = call.confab().map(namespace).labels();
        return Optional.ofNullable(labels.get(moment))
                .orElseThrow(() -> new IllegalArgumentException(namespace + " has no revision label "
                        + JsonObject.quoted(moment) + "; write a revision or a time"
                        + (labels.isEmpty() ? "" : ", or one of " + labels.keySet())));
    }
}
