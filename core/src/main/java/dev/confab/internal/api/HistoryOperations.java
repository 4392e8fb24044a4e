package dev.confab.internal.api;

import dev.confab.Rollback;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.Comparison;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the past as it is stored, and rolls back to it. */
final class HistoryOperations {
    /** How many commits one request looks through for those that the caller may read. */
    static final int SCANNED_MAX = 5_000;

    private static final int PAGE_MIN = 50;

    private HistoryOperations() {}

    static Map<String, ?> history(Call call) {
        String namespace = call.readableNamespace();
        HistoryPage page =
                call.node().history().page(namespace, call.query().find("key").orElse(null), range(call));
        return Json.object(
                "sealed",
                Shapes.onlyIf(call.state().seals().covers(namespace)),
                "commits",
                page.commits().stream().map(HistoryOperations::commit).toList(),
                "next",
                page.next().map(HistoryRange::upTo));
    }

    private static Map<String, Object> commit(PastCommit commit) {
        return Json.object(
                "revision",
                commit.revision(),
                "time",
                commit.time(),
                "author",
                commit.author(),
                "node",
                commit.node(),
                "reason",
                commit.reason(),
                "rolledBackBy",
                commit.rolledBackBy().stream().boxed().findFirst(),
                "changes",
                commit.changes().stream()
                        .map(step -> Json.object(
                                "key",
                                step.key(),
                                "before",
                                step.oldValue(),
                                "after",
                                step.newValue(),
                                "version",
                                step.version()))
                        .toList());
    }

    /** The commits of all namespaces, each with the changes that the caller may read. Those without any are left out. */
    static Map<String, ?> audit(Call call) {
        HistoryRange asked = range(call);
        boolean readsAll = call.mayRead(Grant.EVERYTHING);
        List<Map<String, Object>> commits = new ArrayList<>();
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
                        return Json.object("commits", commits, "next", entry.revision());
                    }
                    commits.add(entry(entry, changes));
                }
            }
            next = page.next();
        }
        return Json.object("commits", commits, "next", next.map(HistoryRange::upTo));
    }

    /** Scheduled changes and rollouts have no namespace in the audit, since they may concern several. */
    static boolean mayRead(Call call, AuditChange change) {
        return call.mayRead(
                change.namespace().isEmpty() || SystemNamespaces.isReserved(change.namespace())
                        ? Grant.EVERYTHING
                        : change.namespace());
    }

    private static Map<String, Object> entry(AuditEntry entry, List<AuditChange> changes) {
        return Json.object(
                "revision",
                entry.revision(),
                "time",
                entry.time(),
                "author",
                entry.author(),
                "node",
                entry.node(),
                "reason",
                entry.reason(),
                "changes",
                changes.stream()
                        .map(change -> Json.object(
                                "what",
                                change.what(),
                                "namespace",
                                change.namespace(),
                                "key",
                                change.key(),
                                "before",
                                change.before(),
                                "after",
                                change.after()))
                        .toList());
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

    static Map<String, ?> difference(Call call) {
        String namespace = call.readableNamespace();
        State state = call.state();
        Optional<String> other = call.query().find("with").map(call::requireReadable);
        Optional<String> to = call.query().find("to");
        if (other.isPresent() == call.query().find("from").isPresent() || (other.isPresent() && to.isPresent())) {
            throw new IllegalArgumentException(
                    "expected either the parameter from, perhaps with to, or the parameter with");
        }
        Comparison comparison = other.isPresent()
                ? Comparison.of(
                        namespace,
                        state.namespace(namespace).toMap(),
                        other.get(),
                        state.namespace(other.get()).toMap())
                : Comparison.of(
                        call.node()
                                .history()
                                .at(
                                        namespace,
                                        revision(call, namespace, call.query().require("from"))),
                        call.node()
                                .history()
                                .at(
                                        namespace,
                                        to.map(moment -> revision(call, namespace, moment))
                                                .orElse(state.revision())));
        return Shapes.with(
                Shapes.difference(state, namespace, comparison),
                "sealed",
                Shapes.onlyIf(state.seals().covers(namespace)
                        || other.filter(state.seals()::covers).isPresent()));
    }

    static Map<String, ?> rollback(Call call) {
        String namespace = call.query().part("namespace");
        JsonObject body = call.body("to", "keys", "withRules");
        Write write = new Write(call).needs(Right.WRITE, namespace);
        Rollback rollback = call.author().rollback();
        Conditions.of(call).revision().ifPresent(rollback::ifRevision);
        rollback.to(revision(call, namespace, body.text("to")));
        if (body.has("keys")) { // an empty list must not mean all
            rollback.keys(namespace, body.texts("keys").toArray(String[]::new));
        } else {
            rollback.namespace(namespace);
        }
        if (body.is("withRules")) {
            write.needs(body.has("keys") ? Right.WRITE : Right.SCHEMA, namespace);
            rollback.withRules();
        }
        if (write.isDryRun()) {
            return write.tried(rollback.dryRun(), byNamespace(rollback.preview().differences()));
        }
        Outcome outcome = rollback.commit().join();
        return write.sets(
                        namespace,
                        body.has("keys")
                                ? body.texts("keys")
                                : call.node()
                                        .replica()
                                        .state()
                                        .namespace(namespace)
                                        .keys())
                .committed(outcome);
    }

    /** Each is from {@code namespace@revision}. */
    private static Map<String, Comparison> byNamespace(List<Comparison> differences) {
        Map<String, Comparison> named = new LinkedHashMap<>();
        differences.forEach(each ->
                named.put(each.from().substring(0, each.from().lastIndexOf('@')), each));
        return named;
    }

    /** Returns the revision of a moment: a revision, a time or a label. */
    private static long revision(Call call, String namespace, String moment) {
        if (moment.matches("\\d{1,18}")) {
            return Long.parseLong(moment);
        } else if (moment.matches("\\d{4}-\\d{2}-\\d{2}T.*:.*")) {
            return call.node().history().revisionAt(namespace, Query.time("a moment", moment));
        }
        Map<String, Long> labels = call.confab().map(namespace).labels();
        return Optional.ofNullable(labels.get(moment))
                .orElseThrow(() -> new IllegalArgumentException("a moment must be a revision, a time or a label of "
                        + namespace + ", one of " + labels.keySet() + ", was " + Query.quoted(moment)));
    }
}
