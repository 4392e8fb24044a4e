package dev.confab.cli.notify;

import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.api.message.HistoryMessages.Beginning;
import dev.confab.internal.api.message.HistoryMessages.Hole;
import dev.confab.internal.api.message.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads the pages of the history oldest first, and finds what is missing in them. Confined to one thread. */
final class HistoryWindows {

    /** The node gives the newest commits first, so the oldest are read in windows of so many revisions. */
    static final int WINDOW_REVISIONS = 500;

    private static final int PAGE_COMMITS = 100;

    /** How often it asks again for commits that the node is still fetching, before it reports a gap. */
    static final int HISTORY_WAITS_MAX = 8;

    private final Pages pages;
    private int historyWaits;

    /** A page has the newest commits after {@code since}, up to a revision. */
    interface Pages {
        AuditView read(long since, long upTo, long commits);
    }

    /**
     * The revisions after a position.
     *
     * @param entries oldest first
     * @param gap includes all of them that the node cannot give
     */
    record Window<T>(List<T> entries, Optional<Hole> gap, long upTo) {}

    /** The newest commit that has passed a test; or else the revision after which the history begins. */
    record Found(Optional<AuditedCommit> commit, long revision) {}

    HistoryWindows(Pages pages) {
        this.pages = pages;
    }

    /**
     * As {@link #after}, but fails rather than report a gap that the node may still fill.
     *
     * @param awaitHistory returns whether no more old commits will come
     */
    <T> Window<T> afterWaiting(long since, long head, Function<AuditedCommit, T> entry, BooleanSupplier awaitHistory) {
        Window<T> window = after(since, head, entry);
        if (window.gap().isEmpty()) {
            historyWaits = 0;
            return window;
        } else if (!awaitHistory.getAsBoolean() && historyWaits < HISTORY_WAITS_MAX) {
            historyWaits++;
            throw new Problem(Problem.Type.UNAVAILABLE, "the node is still fetching its history");
        }
        return after(since, head, entry);
    }

    /** Returns the next window. The function keeps of a commit only what is needed, since values may be large. */
    <T> Window<T> after(long since, long head, Function<AuditedCommit, T> entry) {
        for (long upTo = Math.min(head, since + WINDOW_REVISIONS); ; upTo = since + (upTo - since) / 2) {
            try {
                return read(since, upTo, head, entry);
            } catch (Problem e) {
                if (e.type() != Problem.Type.LIMIT_EXCEEDED) {
                    throw e;
                } else if (upTo == since + 1) { // too large for the node to read, so it would stop all later events
                    return new Window<>(List.of(), Optional.of(new Hole(upTo, upTo)), upTo);
                }
            }
        }
    }

    private <T> Window<T> read(long since, long upTo, long head, Function<AuditedCommit, T> entry) {
        Deque<T> entries = new ArrayDeque<>();
        List<Hole> holes = new ArrayList<>();
        long end = upTo;
        for (long next = upTo; next > since; ) {
            AuditView page = pages.read(since, next, Math.min(PAGE_COMMITS, next - since));
            page.commits().forEach(commit -> entries.addFirst(entry.apply(commit)));
            holes.addAll(page.holes());
            page.newestDropped().ifPresent(dropped -> holes.add(new Hole(0, dropped)));
            long lastGone = lastGone(page);
            holes.add(new Hole(0, lastGone));
            end = Math.max(end, Math.min(lastGone, head));
            next = page.next().orElse(since);
        }
        return new Window<>(List.copyOf(entries), span(holes, since + 1, end), end);
    }

    /** From the first to the last missing revision within those bounds. */
    private static Optional<Hole> span(List<Hole> holes, long from, long to) {
        return holes.stream()
                .map(hole -> new Hole(Math.max(hole.from(), from), Math.min(hole.to(), to)))
                .filter(hole -> hole.from() <= hole.to())
                .reduce((one, other) -> new Hole(Math.min(one.from(), other.from()), Math.max(one.to(), other.to())));
    }

    private static long lastGone(AuditView page) {
        return page.begins().map(Beginning::revision).orElse(1L) - 1;
    }

    Found newest(long head, Predicate<AuditedCommit> test) {
        for (long upTo = head; ; ) {
            AuditView page = pages.read(0, upTo, PAGE_COMMITS);
            Optional<AuditedCommit> commit =
                    page.commits().stream().filter(test).findFirst();
            if (commit.isPresent() || page.next().isEmpty()) {
                return new Found(commit, commit.map(AuditedCommit::revision).orElse(lastGone(page)));
            }
            upTo = page.next().orElseThrow();
        }
    }
}
