package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.Comparison;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.CommitPage;
import dev.confab.internal.api.message.HistoryMessages.CommitView;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the past as it is stored. */
final class HistoryOperations {
    /** How many commits one request looks through for those that the caller may read. */
    static final int SCANNED_MAX = 5_000;

    private static final int PAGE_MIN = 50;

    private HistoryOperations() {}

    static Record history(Call call) {
        String namespace = call.readableNamespace();
        HistoryPage page =
                call.node().history().page(namespace, call.query().find("key").orElse(null), range(call));
        return new CommitPage(
                call.state().seals().covers(namespace),
                page.commits().stream().map(HistoryOperations::commit).toList(),
                page.next().map(HistoryRange::upTo));
    }

    private static CommitView commit(PastCommit commit) {
        return new CommitView(
                commit.revision(),
                commit.time(),
                commit.author(),
                commit.node(),
                commit.reason(),
                commit.rolledBackBy().stream().boxed().findFirst(),
                commit.changes().stream()
                        .map(step -> new ChangeView(
                                step.key(), step.oldValue(), step.newValue(), Optional.of(step.version())))
                        .toList());
    }

    /** The commits of all namespaces, each with the changes that the caller may read. Those without any are left out. */
    static Record audit(Call call) {
        HistoryRange asked = range(call);
        boolean readsAll = call.mayRead(Grant.EVERYTHING);
        List<AuditedCommit> commits = new ArrayList<>();
        Optional<HistoryRange> next = Optional.of(
                readsAll ? asked : new HistoryRange(0, asked.upTo(), Math.max(PAGE_MIN, asked.commitsMax())));
        for (int scanned = 0; next.isPresent() && commits.size() < asked.commitsMax() && scanned < SCANNED_MAX; ) {
            AuditPage page = call.confab().audit(next.get());
            scanned += next.get().commitsMax();
            for (AuditEntry entry : page.entries()) {
                List<AuditChange> changes = entry.changes().stream()
                        .filter(change -> readsAll || mayRead(call, change))
                        .toList();
                if (entry.isCommitted() && (readsAll || !changes.isEmpty())) {
                    if (commits.size() == asked.commitsMax()) {
                        return new AuditView(commits, Optional.of(entry.revision()));
                    }
                    commits.add(new AuditedCommit(
                            entry.revision(), entry.time(), entry.author(), entry.node(), entry.reason(), changes));
                }
            }
            next = page.next();
        }
        return new AuditView(commits, next.map(HistoryRange::upTo));
    }

    /** Scheduled changes and rollouts have no namespace in the audit, since they may concern several. */
    static boolean mayRead(Call call, AuditChange change) {
        return call.mayRead(
                change.namespace().isEmpty() || SystemNamespaces.isReserved(change.namespace())
                        ? Grant.EVERYTHING
                        : change.namespace());
    }

    private static HistoryRange range(Call call) {
        long last = call.query().number("last").orElse(20L);
        if (last < 1 || last > 1_000) {
            throw new IllegalArgumentException("last must be 1 to 1000, was " + last);
        }
        return HistoryRange.last((int) last)
                .upTo(Math.min(
                        call.state().revision(), call.query().number("upTo").orElse(Long.MAX_VALUE)));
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
                ? Comparison.of(
                        namespace,
                        state.namespace(namespace).toMap(),
                        other.get(),
                        state.namespace(other.get()).toMap())
                : Comparison.of(at(call, namespace, from), at(call, namespace, to));
        boolean isSealed = state.seals().covers(namespace)
                || other.filter(state.seals()::covers).isPresent();
        return Views.difference(state, namespace, comparison, isSealed);
    }

    /** Without a moment, as it is now. */
    private static PastView at(Call call, String namespace, Optional<String> moment) {
        long revision = moment.map(text -> revision(call, namespace, text))
                .orElse(call.state().revision());
        return call.node().history().at(namespace, revision);
    }

    /** Returns the revision of a moment: a revision, a time or a label. */
    static long revision(Call call, String namespace, String moment) {
        if (moment.matches("\\d{1,18}")) {
            return Long.parseLong(moment);
        } else if (moment.matches("\\d{4}-\\d{2}-\\d{2}T.*:.*")) {
            return call.node().history().revisionAt(namespace, Query.time("a moment", moment));
        }
        Map<String, Long> labels = call.confab().map(namespace).labels();
        return Optional.ofNullable(labels.get(moment))
                .orElseThrow(() -> new IllegalArgumentException("a moment must be a revision, a time or a label of "
                        + namespace + ", one of " + labels.keySet() + ", was " + JsonObject.quoted(moment)));
    }
}
