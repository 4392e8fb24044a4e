package dev.confab.internal.history;

import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.quota.Census;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** That the bound on bytes drops commits which are younger than a week, and which tenant, or else which namespace, has filled the history. Immutable. */
record EarlyCut(Instant time, Duration kept, String namespace, boolean isTenant, long percent, CommitStamp largest) {

    private static final Duration YOUNG = Duration.ofDays(7);

    /** Takes the last revision that is dropped. Called with the history's lock held; goes through all commits. */
    static Optional<EarlyCut> of(HistoryState state, long dropped) {
        HistoryIndex index = state.index();
        long nowMillis = index.millisOf(index.last());
        if (dropped <= index.base() || nowMillis - index.millisOf(dropped) >= YOUNG.toMillis()) {
            return Optional.empty();
        }
        Census census = state.latest().census();
        Map<String, Long> weights = new HashMap<>();
        Map<String, Long> largest = new HashMap<>();
        for (long revision = index.base() + 1; revision <= index.last(); revision++) {
            IndexEntry commit = index.slot(revision);
            if (commit.namespaces().length > 0 && !(commit.body() instanceof RecordLocation.Gone)) {
                String written = SystemNamespaces.subject(Stream.of(commit.namespaces())
                        .map(NamespaceIndex::name)
                        .min(Comparator.comparing(SystemNamespaces::isReserved))
                        .orElseThrow());
                String tenant = census.tenantOf(written);
                String name = tenant.isEmpty() ? written : tenant;
                weights.merge(name, commit.weight(), Long::sum);
                largest.merge(
                        name,
                        revision,
                        (earlier, later) -> index.slot(earlier).weight() > commit.weight() ? earlier : later);
            }
        }
        return weights.entrySet().stream().max(Map.Entry.comparingByValue()).map(most -> {
            long revision = largest.getOrDefault(most.getKey(), dropped);
            return new EarlyCut(
                    Instant.ofEpochMilli(nowMillis),
                    Duration.ofMillis(nowMillis - index.millisOf(dropped)),
                    most.getKey(),
                    census.quotas().containsKey(most.getKey()),
                    most.getValue() * 100 / index.weight(),
                    new CommitStamp(revision, index.millisOf(revision)));
        });
    }

    /** Takes the author of the largest commit. */
    String describe(String author) {
        return "the history is full after "
                + (kept.toHours() < 2 ? kept.toMinutes() + " minutes" : kept.toHours() + " hours")
                + ", so earlier changes cannot be rolled back; " + percent + " % of it are writes in " + namespace
                + ", the largest by " + author
                + (isTenant ? ": lower that tenant's quota on daily-bytes" : ": give that prefix a quota")
                + ", or raise history.size";
    }
}
