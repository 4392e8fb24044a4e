package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.history.HistoryRange;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.access.Grants;
import dev.confab.model.Limit;
import dev.confab.rollout.Adoption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** What a client asks before and after it reads or writes: who it is, how far the node is, how to seal, and who has applied a change. */
final class NodeOperations {
    /** How long one request waits for the nodes to apply a revision; it holds a thread meanwhile. */
    private static final Duration ADOPTION_MAX = Duration.ofSeconds(10);

    private NodeOperations() {}

    static Map<String, ?> caller(Call call) {
        List<String> principals = call.caller().principals();
        return Json.object(
                "principals",
                principals,
                "grants",
                call.caller().grants(call.state()).stream()
                        .map(grant -> Json.object(
                                "principal", grant.principal(), "namespace", grant.namespace(), "right", grant.right()))
                        .toList());
    }

    /** Without a leader it still answers, so that clients can read what there is. */
    static Map<String, ?> head(Call call) {
        boolean isSynced = call.query().is("sync") && call.confab().leader().isPresent() && sync(call);
        Boolean hasHistory = call.query().is("history") ? call.confab().awaitHistory(call.timeout()) : null;
        call.refresh();
        return Json.object(
                "cluster",
                call.node().clusterName(),
                "node",
                call.node().cluster().self().id(),
                "position",
                call.position(),
                "revision",
                call.state().revision(),
                "leader",
                call.confab().leader(),
                "valueBytesMax",
                call.state().settings().limits().max(Limit.VALUE_BYTES),
                "synced",
                Shapes.onlyIf(isSynced),
                "history",
                hasHistory);
    }

    private static boolean sync(Call call) {
        return call.confab()
                .sync()
                .handle((revision, failure) -> failure == null)
                .join();
    }

    /** The sealed prefixes under which the caller may read something. */
    static Map<String, ?> sealing(Call call) {
        List<Grant> grants = call.caller().grants(call.state());
        return Json.object(
                "prefixes",
                call.state().seals().all().stream()
                        .filter(seal -> call.mayRead(seal.prefix())
                                || grants.stream().anyMatch(grant -> Grants.covers(seal.prefix(), grant.namespace())))
                        .map(seal -> Json.object(
                                "prefix",
                                seal.prefix(),
                                "keyId",
                                seal.keyId(),
                                "publicKey",
                                Base64.getEncoder().encodeToString(seal.rawPublicKey())))
                        .toList());
    }

    /** Combines the answers about several revisions; for each node the worst one counts. */
    static Map<String, ?> adoption(Call call) {
        Duration time = call.query().duration("wait", ADOPTION_MAX).orElse(Duration.ofSeconds(1));
        SortedSet<String> applied = new TreeSet<>();
        Map<String, String> rejecting = new TreeMap<>();
        SortedSet<String> pending = new TreeSet<>();
        SortedSet<String> silent = new TreeSet<>();
        for (CompletableFuture<Adoption> asked : revisions(call).stream()
                .map(revision -> call.confab().awaitApplied(revision, 1, time))
                .toList()) {
            Adoption adoption = asked.join();
            boolean showsReasons = adoption.rejecting().isEmpty() || mayReadCommit(call, adoption.revision());
            applied.addAll(adoption.applied());
            adoption.rejecting()
                    .forEach((node, reason) -> rejecting.putIfAbsent(
                            node,
                            showsReasons
                                    ? reason
                                    : "the reason needs READ on all that revision " + adoption.revision()
                                            + " changed"));
            pending.addAll(adoption.pending());
            silent.addAll(adoption.silent());
        }
        pending.removeAll(rejecting.keySet());
        silent.removeIf(node -> rejecting.containsKey(node) || pending.contains(node));
        applied.removeIf(node -> rejecting.containsKey(node) || pending.contains(node) || silent.contains(node));
        return Json.object(
                "applied",
                applied,
                "rejecting",
                rejecting,
                "pending",
                pending,
                "silent",
                silent,
                "restarts",
                call.confab().pendingRestarts().join().keys().stream()
                        .filter(key -> call.mayRead(key.namespace()))
                        .map(key -> Json.object(
                                "node", key.node(), "namespace", key.namespace(), "key", key.key(), "bean", key.bean()))
                        .toList());
    }

    private static List<Long> revisions(Call call) {
        List<String> texts = call.query().all("revision");
        if (texts.isEmpty() || texts.size() > Write.REVISIONS_MAX) {
            throw new IllegalArgumentException(
                    "the parameter revision must be given 1 to " + Write.REVISIONS_MAX + " times, was " + texts.size());
        }
        return texts.stream().map(text -> Query.number("revision", text)).toList();
    }

    private static boolean mayReadCommit(Call call, long revision) {
        if (call.mayRead(Grant.EVERYTHING) || !call.node().history().isOn()) {
            return call.mayRead(Grant.EVERYTHING);
        }
        return call.confab().audit(HistoryRange.last(1).upTo(revision)).entries().stream()
                .anyMatch(entry -> entry.isCommitted()
                        && entry.revision() == revision
                        && entry.changes().stream()
                                .allMatch(change ->
                                        change.namespace().isEmpty() || HistoryOperations.mayRead(call, change)));
    }
}
