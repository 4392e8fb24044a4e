package dev.confab.internal.history;

import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Reads the commits of several namespaces, newest first. It decodes each once, and holds one at a time. Used once. */
final class CommitWalk {

    private static final int PAGE_COMMITS = 1_000;

    private final long upTo;
    private final SortedMap<Long, List<String>> namespacesByRevision = new TreeMap<>(Comparator.reverseOrder());
    private final Map<String, List<Rollbacks.Made>> rollbacks = new HashMap<>();

    CommitWalk(long upTo) {
        this.upTo = upTo;
    }

    /** Adds a namespace, and returns the revisions of its commits. */
    List<Long> add(String namespace, Function<HistoryRange, List<Long>> newestFirst, List<Rollbacks.Made> made) {
        List<Long> revisions = new ArrayList<>();
        List<Long> page = newestFirst.apply(new HistoryRange(0, upTo, PAGE_COMMITS));
        revisions.addAll(page);
        while (page.size() > PAGE_COMMITS) {
            page = newestFirst.apply(new HistoryRange(0, page.get(page.size() - 1) - 1, PAGE_COMMITS));
            revisions.addAll(page);
        }
        revisions.forEach(revision -> namespacesByRevision
                .computeIfAbsent(revision, any -> new ArrayList<>())
                .add(namespace));
        rollbacks.put(namespace, made);
        return revisions;
    }

    /** @param load gives the reader the record of a revision, if it lacks that */
    void run(RecordReader reading, LongConsumer load, Function<String, Consumer<PastCommit>> newConsumer)
            throws IOException {
        Map<String, Consumer<PastCommit>> consumers = new HashMap<>();
        rollbacks.keySet().forEach(namespace -> consumers.put(namespace, newConsumer.apply(namespace)));
        for (Map.Entry<Long, List<String>> commit : namespacesByRevision.entrySet()) {
            load.accept(commit.getKey());
            for (String namespace : commit.getValue()) {
                reading.commits(namespace, null, List.of(commit.getKey()), rollbacks.getOrDefault(namespace, List.of()))
                        .forEach(consumers.computeIfAbsent(namespace, newConsumer));
            }
            reading.forget(commit.getKey());
        }
    }
}
