package dev.confab.internal.history;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.CompactionRevisions;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files of commits that do not lead to the present history, as after a snapshot. They are read across the hole, and copied back when
 * it is filled. Confined to the history's lock.
 */
final class KeptCommits {

    private final HistoryOptions bounds;

    /** Sorted by their last revision, the newest first. */
    private final List<Part> parts = new ArrayList<>();

    /** One file, which never changes. */
    record Part(Path file, HistoryIndex index, Head last) {

        /** Blocks on the disk. Empty if the file has no whole record. */
        static Optional<Part> read(Path file, HistoryOptions options) throws IOException {
            try {
                return index(file, new HistoryIndex(options, true));
            } catch (MalformedException e) {
                return Optional.empty();
            }
        }

        private static Optional<Part> index(Path file, HistoryIndex index) throws IOException {
            SegmentFile header = SegmentFile.read(file, (body, offset) -> {});
            index.beginAt(header.base(), header.baseMillis());
            index.awaitEarlier(); // so that it keeps a first commit which changed no key
            Head[] last = {Head.EMPTY};
            SegmentFile.read(file, (body, offset) -> {
                index.add(CommitRecord.decode(body), new RecordLocation.Filed(file, offset, body.length));
                last[0] = CommitRecord.head(body);
            });
            return last[0].revision() == 0 ? Optional.empty() : Optional.of(new Part(file, index, last[0]));
        }
    }

    KeptCommits(HistoryOptions options) {
        this.bounds = Bounds.plusEighths(options, 1);
    }

    void add(Part part) {
        remove(part.file());
        parts.add(part);
        parts.sort(Comparator.comparingLong(each -> -each.last().revision()));
    }

    void remove(Path file) {
        parts.removeIf(part -> part.file().equals(file));
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    /** The file with that commit, even if a recovery may have abandoned it. */
    Optional<Part> with(long revision) {
        return parts.stream()
                .filter(part -> revision <= part.last().revision()
                        && (revision > part.index().base() || isFounding(part, revision)))
                .findFirst();
    }

    /** The founding changes no key, so an index holds it only as its base. */
    private static boolean isFounding(Part part, long revision) {
        return revision == 1 && part.index().base() == 1 && part.index().body(1) instanceof RecordLocation.Filed;
    }

    /** The last revision that any file has below that one; 0 for none. */
    long lastBefore(long revision) {
        return parts.stream()
                .mapToLong(part -> part.last().revision())
                .filter(last -> last < revision)
                .findFirst()
                .orElse(0);
    }

    /** Returns the present history, and then what lies before it and is known to have led to that state. */
    List<Stretch> stretches(HistoryIndex present, State latest) {
        List<Stretch> stretches = new ArrayList<>(List.of(new Stretch(present, present.base(), present.last())));
        if (parts.isEmpty()) {
            return stretches;
        }
        long floor = CompactionRevisions.of(latest, SystemNamespaces.ALL_NAMESPACES);
        Set<Epoch> epochs = new HashSet<>(List.of(latest.head().epoch(), present.firstEpoch()));
        for (Part part : parts) {
            long after = Math.max(floor, part.index().base());
            long upTo = Math.min(
                    part.last().revision(), stretches.get(stretches.size() - 1).after());
            Epoch epoch = part.last().epoch();
            if (after < upTo
                    && (epochs.contains(epoch)
                            || new Timeline(latest).locate(epoch, upTo).isReached())) {
                stretches.add(new Stretch(part.index(), after, upTo));
                epochs.add(part.index().firstEpoch());
            }
        }
        return stretches;
    }

    /** Forgets the files that are copied back, past the bounds, or abandoned, and returns them. */
    List<Path> takeNeedless(HistoryIndex present, State latest) {
        List<HistoryIndex> read =
                stretches(present, latest).stream().map(Stretch::index).toList();
        long floor = CompactionRevisions.of(latest, SystemNamespaces.ALL_NAMESPACES);
        long notBeforeMillis = latest.time().toEpochMilli() - bounds.ageMax().toMillis();
        long weight = present.weight();
        List<Path> needless = new ArrayList<>();
        for (Part part : parts) {
            HistoryIndex index = part.index();
            boolean isAhead = index.last() > latest.revision()
                    && (latest.revision() == 0
                            || part.last().epoch().compareTo(latest.head().epoch()) >= 0);
            boolean mayBeCopied = present.awaitsEarlier() && index.base() < present.base();
            boolean isWithin = index.last() > floor && index.millisOf(index.last()) >= notBeforeMillis;
            if (weight <= bounds.bytesMax() && (isAhead || (isWithin && (mayBeCopied || read.contains(index))))) {
                weight += index.weight();
            } else {
                needless.add(part.file());
            }
        }
        needless.forEach(this::remove);
        return needless;
    }
}
