package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.model.ChainMismatchException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/**
 * What other nodes read of a history, and what is read of this one to check what they say. Thread-safe; blocks on the disk.
 */
record PeerReads(HistoryStore history) {

    /** A longer record does not go into a message: what lies before it stays where it is. */
    static final int RECORD_BYTES_MAX = 7 << 20;

    /** How many bytes of records are read for one question, where one alone does not have more. */
    static final int ANSWER_BYTES_MAX = 1 << 20;

    /** The commits up to that revision, as far back as none is missing and as the bytes allow. */
    BackfillBatch earlier(BackfillBatch.Question question) throws IOException {
        try (RecordReader reading = new RecordReader()) {
            Found found = history.look(historyState -> Found.of(historyState, question, reading));
            if (found.revisions().isEmpty()) {
                return BackfillBatch.NONE;
            }
            long revision = found.revisions().get(0) - 1;
            Head before = revision == found.known().revision() ? found.known() : reading.head(revision);
            return new BackfillBatch(before, found.beforeMillis(), reading.bytes(found.revisions()));
        }
    }

    /** The next keys of the first of those labelled revisions that this node has a copy of. */
    Optional<LabelPage> labelled(LabelPage.Question question) throws IOException {
        history.copyLabelled();
        Optional<StoredLabelSnapshots.Copy> copy =
                history.look(known -> known.latest().head().epoch().equals(question.epoch())
                        ? question.places().stream()
                                .map(known.labelSnapshots().copies()::of)
                                .filter(Objects::nonNull)
                                .findFirst()
                        : Optional.empty());
        return copy.isEmpty()
                ? Optional.empty()
                : Optional.of(LabelPage.of(copy.get().read(), question.skipped()));
    }

    /**
     * @param revisions oldest first
     * @param known a head that needs no record
     */
    private record Found(List<Long> revisions, long beforeMillis, Head known) {

        static Found of(HistoryState state, BackfillBatch.Question question, RecordReader reading) {
            Head known = state.beforeEarliest();
            List<Stretch> stretches = state.stretches();
            LongFunction<RecordLocation> bodies = revision -> HistoryState.body(stretches, revision);
            // Without the head of the commit before it, nobody could tell that a commit is the right one.
            List<Long> revisions = revisions(
                    bodies,
                    question,
                    next -> isHere(bodies.apply(next))
                            && (next == 1
                                    || (next - 1 == known.revision()
                                            && next > state.index().base())
                                    || isHere(bodies.apply(next - 1))));
            long before = revisions.isEmpty() ? 0 : revisions.get(0) - 1;
            reading.take(state, revisions);
            if (before == 0) {
                return new Found(revisions, BackfillBatch.NONE.beforeMillis(), known);
            }
            reading.take(state, List.of(before));
            Stretch dating = state.stretchOf(before + 1)
                    .or(() -> state.stretchOf(before))
                    .orElse(stretches.get(0));
            return new Found(revisions, dating.index().millisOf(before), known);
        }

        private static List<Long> revisions(
                LongFunction<RecordLocation> bodies, BackfillBatch.Question question, LongPredicate isThere) {
            List<Long> newestFirst = new ArrayList<>();
            long bytesMax = Math.min(question.bytesMax(), ANSWER_BYTES_MAX);
            long bytes = 0;
            for (long next = question.upTo(); next > 0 && isThere.test(next); next--) {
                bytes += bodies.apply(next).length();
                if (bytes > (newestFirst.isEmpty() ? RECORD_BYTES_MAX : bytesMax)) {
                    break;
                }
                newestFirst.add(next);
            }
            Collections.reverse(newestFirst);
            return newestFirst;
        }

        private static boolean isHere(RecordLocation body) {
            return !(body instanceof RecordLocation.Gone);
        }
    }

    /** The commits of a kept file up to that revision. They need no proof, so the head before them has only its revision. */
    BackfillBatch kept(KeptCommits.Part part, long upTo) throws IOException {
        HistoryIndex index = part.index();
        long from = Math.min(index.base(), upTo - 1);
        List<Long> revisions =
                Found.revisions(index::body, new BackfillBatch.Question(upTo, ANSWER_BYTES_MAX), next -> next > from);
        List<Long> some = revisions.isEmpty() ? List.of(upTo) : revisions;
        long before = some.get(0) - 1;
        try (RecordReader reading = new RecordReader()) {
            reading.take(index, some);
            return new BackfillBatch(
                    new Head(Head.EMPTY.epoch(), before, Head.EMPTY.chain()),
                    before == 0 ? 0 : index.millisOf(before),
                    reading.bytes(some));
        }
    }

    /**
     * Does nothing where this history goes on from that head, or does not begin at its revision any more.
     *
     * @throws ChainMismatchException where it goes on from another one
     */
    void requireGoesOnFrom(Head head) throws IOException {
        try (RecordReader reading = new RecordReader()) {
            Start start = history.look(historyState -> Start.of(historyState, head.revision(), reading));
            for (long first : start.first()) {
                reading.recorded(first).commit().requireFollows(head);
            }
            boolean isOther = start.latest().revision() == head.revision()
                    && !start.latest().equals(head);
            if (isOther) {
                throw new ChainMismatchException("head " + start.latest() + " was expected, was " + head);
            }
        }
    }

    /** @param first the revision of the first commit; empty where there is none */
    private record Start(Head latest, List<Long> first) {

        static Start of(HistoryState historyState, long base, RecordReader reading) {
            HistoryIndex index = historyState.index();
            List<Long> first = index.base() == base && index.last() > base ? List.of(base + 1) : List.of();
            reading.take(index, first);
            return new Start(historyState.latest().head(), first);
        }
    }
}
