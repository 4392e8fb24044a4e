package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.history.HistoryRange;
import dev.confab.internal.api.message.NodeMessages.AdoptionView;
import dev.confab.internal.api.message.NodeMessages.HiddenKeysView;
import dev.confab.rollout.Adoption;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Asks all nodes whether they have applied some revisions. */
final class AdoptionOperation {
    private static final Duration SECOND_ROUND_MIN = Duration.ofSeconds(1);

    private AdoptionOperation() {}

    /** Combines the answers about several revisions; for each node the worst one counts. */
    static Record adoption(Call call) {
        Duration time =
                call.query().duration("wait", ApiLimits.ADOPTION_WAIT_MAX).orElse(Duration.ofSeconds(1));
        Set<String> applied = new TreeSet<>();
        Map<String, String> rejecting = new TreeMap<>();
        Set<String> pending = new TreeSet<>();
        Set<String> silent = new TreeSet<>();
        // Before the wait too: a node that returns during it is not asked.
        Set<String> vanished = new TreeSet<>(call.confab().vanishedNodes());
        for (Adoption adoption : ask(call, time)) {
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
        call.refreshWithoutTokenCheck(); // this node may have got the revisions only during the wait
        vanished.addAll(call.confab().vanishedNodes());
        List.of(applied, rejecting.keySet(), pending, silent).forEach(vanished::removeAll);
        HiddenKeysView hidden = HiddenKeyViews.ofRevisions(call, Set.copyOf(revisions(call)));
        return new AdoptionView(
                List.copyOf(applied),
                rejecting,
                List.copyOf(pending),
                List.copyOf(silent),
                Optional.of(List.copyOf(vanished)),
                call.confab().pendingRestarts().join().keys().stream()
                        .filter(key -> call.mayRead(key.namespace()))
                        .toList(),
                Optional.of(hidden.hiddenKeys()),
                hidden.hiddenKeysUnknown(),
                hidden.overSealed());
    }

    /** A node answers for an older revision at once, maybe with a rejection that the newest is about to end. So it is asked again after that. */
    private static List<Adoption> ask(Call call, Duration time) {
        long beginNanos = System.nanoTime();
        List<Adoption> first =
                joinAll(revisions(call).stream().map(revision -> call.confab().awaitApplied(revision, 1, time)));
        Adoption newest = Collections.max(first, Comparator.comparingLong(Adoption::revision));
        Duration rest = Collections.max(List.of(SECOND_ROUND_MIN, time.minusNanos(System.nanoTime() - beginNanos)));
        return joinAll(first.stream()
                .map(one ->
                        one.revision() == newest.revision() || one.rejecting().isEmpty()
                                ? CompletableFuture.completedFuture(one)
                                : call.confab()
                                        .awaitApplied(one.revision(), 1, rest)
                                        .thenApply(again -> withoutOutdatedRejections(one, again, newest))));
    }

    /** For these nodes the answer about the newest revision counts. */
    private static Adoption withoutOutdatedRejections(Adoption older, Adoption again, Adoption newest) {
        NavigableMap<String, String> rejecting = new TreeMap<>(older.rejecting());
        again.applied().forEach(rejecting::remove);
        newest.pending().forEach(rejecting::remove);
        return new Adoption(
                older.revision(), older.isReached(), older.applied(), rejecting, older.pending(), older.silent());
    }

    private static List<Adoption> joinAll(Stream<CompletableFuture<Adoption>> asked) {
        return asked.toList().stream().map(CompletableFuture::join).toList();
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
