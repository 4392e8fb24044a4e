package dev.confab.internal.watch;

import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.ListenerEpoch;
import dev.confab.watch.Delivery;
import dev.confab.watch.KeyChange;
import dev.confab.watch.WatchEvent;
import java.util.Deque;
import java.util.LinkedList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one listener is still to hear: first what its start asks for, then the commits that wait, or, past the bound and
 * after a jump, one difference in their place. {@link Delivery#LATEST} is a bound of one. Guarded by its subscription.
 *
 * <p>Memory: per waiting commit its event and one version of the namespace; all mailboxes of a node share these. The version
 * that was heard of last moves on with every commit of the namespace as long as nothing waits, so that an idle subscription
 * does not keep old values alive. A listener that is stuck keeps at most {@code queueMax + 2} versions; each costs what
 * differs from its neighbours.
 */
@SuppressWarnings("JdkObsolete") // an array deque that fails to grow is corrupt
final class Mailbox {

    private final String namespace;
    private final long firstEpoch;
    private final Selection selection;
    private final boolean isLatest;
    private final int max;
    private final Deque<RecentCommit> replay = new LinkedList<>();
    private final Deque<Waiting> queue = new LinkedList<>();
    private @Nullable Opening opening;
    private DeliveredState heard;
    private @Nullable NamespaceView newest;
    private Start.@Nullable After skipped;
    private boolean isAhead; // whether the listener resumed at a revision that this node had not reached
    private boolean isInOtherEpoch; // whether the node has yet to enter the epoch at which the listener resumed
    private boolean isRewound;

    Mailbox(WatchRequest request, NamespaceView present) {
        this.namespace = present.namespace();
        this.firstEpoch = present.epoch();
        this.selection = request.selection();
        this.isLatest = request.mode() == Delivery.LATEST;
        this.max = request.queueMax();
        this.heard = DeliveredState.of(present);
        this.skipped = Start.After.of(present); // the step that led here may still be on its way to the observers
    }

    /** The first event carries all matching values of the view. */
    void openWith(WatchEvent.Kind kind, NamespaceView present) {
        opening = new Opening(kind, present);
    }

    /** The first events are those commits, which led to the view. */
    void openWith(List<RecentCommit> commits, NamespaceView present) {
        if (isLatest && !commits.isEmpty()) {
            heard = DeliveredState.before(commits, present);
            newest = present;
        } else {
            replay.addAll(commits);
        }
    }

    /** Commits up to that one are known already. */
    void skipTo(Start.After known, NamespaceView present) {
        skipped = known;
        isAhead = !known.isAt(present);
        isInOtherEpoch = known.epoch() != present.epoch();
    }

    /** Whether the listener resumed at a position that this node may not have reached. */
    boolean isAhead() {
        return isAhead && skipped != null;
    }

    /** Whether the listener gets nothing for now, although what it knows may be of another history. */
    boolean isHeldBack() {
        return isAhead() && isInOtherEpoch;
    }

    /** The view has all that was committed before the listener resumed. A position beyond it is therefore of another history. */
    void onCaughtUp(NamespaceView present) {
        if (isAhead && skipped != null && skipped.covers(present) && !skipped.isAt(present)) {
            beginAnew(present);
        }
        isInOtherEpoch = false;
    }

    Selection selection() {
        return selection;
    }

    boolean isEmpty() {
        return opening == null && replay.isEmpty() && newest == null && queue.isEmpty();
    }

    void post(Commit commit, NavigableMap<String, KeyChange> changes, NamespaceView after) {
        List<KeyChange> matching = selection.of(changes);
        if (missesCandidates(after)) {
            beginAnew(after);
        } else if (matching.isEmpty() || isSkipped(after)) {
            passBy(after);
        } else {
            add(new Waiting(event(after.namespace(), after.epoch(), commit, matching), after));
        }
    }

    /** Candidates came or went for those keys. The listener hears the difference, in its turn among the commits. */
    void postCandidates(Set<String> keys, NamespaceView after) {
        if (missesCandidates(after)) {
            beginAnew(after);
        } else if (!selection.matchesAny(keys) || isAhead && isSkipped(after)) {
            passBy(after);
        } else {
            add(new Waiting(null, after));
        }
    }

    private void add(Waiting waiting) {
        if (newest != null || queue.size() >= max) {
            bridge(waiting.after());
        } else {
            queue.add(waiting);
        }
    }

    private boolean missesCandidates(NamespaceView after) {
        return isAhead && skipped != null && skipped.missesCandidatesOf(after);
    }

    /** What the listener knows was never here to compare with. */
    private void beginAnew(NamespaceView after) {
        opening = new Opening(WatchEvent.Kind.DIFFERENCE, after);
        heard = DeliveredState.of(after);
        skipped = null;
    }

    void jump(NamespaceView before, NamespaceView after) {
        isRewound |= after.epoch() != before.epoch();
        if (leapsOverKnown(before, after) || missesCandidates(after)) {
            beginAnew(after);
        } else if (isSkipped(after) && (isAhead || !Start.After.of(after).equals(skipped))) {
            passBy(after);
        } else { // also at the revision of the start: the jump may stand for candidates
            bridge(after);
        }
    }

    /** The old epoch has ended at that view, so a later position in it will never be reached. */
    void onEpochBegun(NamespaceView before, NamespaceView after) {
        if (leapsOverKnown(before, after)) {
            beginAnew(after);
        } else {
            passBy(after);
        }
    }

    /** A client has switched to another history, in which the epochs and revisions of the old one mean nothing. */
    void switchTo(NamespaceView after) {
        isRewound = true;
        if (isAhead()) {
            beginAnew(after);
        } else {
            skipped = null;
            bridge(after);
        }
    }

    private boolean leapsOverKnown(NamespaceView before, NamespaceView after) {
        Start.After known = skipped;
        return isAhead && known != null && known.covers(before) && !known.isAt(before) && !known.covers(after);
    }

    /** Whether the revisions may have gone back in a restore. Stays set until the events from before it have been taken. */
    boolean isRewound() {
        return isRewound;
    }

    /** The state from which a difference would lead to the newest. */
    DeliveredState heard() {
        return heard;
    }

    /** Takes out what is next, to be computed outside the lock; it may turn out to be nothing. Null if all is heard. Allocates before it changes anything. */
    @Nullable
    Supplier<Optional<WatchEvent>> take() {
        Opening first = opening;
        if (first != null) {
            return takeOpening(first);
        }
        RecentCommit replayed = replay.peek();
        if (replayed != null) {
            Supplier<Optional<WatchEvent>> next = () -> replayed(replayed);
            replay.remove();
            return next;
        }
        Waiting waiting = newest == null ? queue.peek() : new Waiting(null, newest);
        if (waiting == null) {
            isRewound = false;
            return null;
        }
        DeliveredState from = heard;
        Supplier<Optional<WatchEvent>> next = () -> Optional.ofNullable(waiting.event())
                .or(() -> DifferenceEvents.between(selection, from, waiting.after()));
        heard = DeliveredState.of(waiting.after());
        newest = null;
        isRewound = false;
        queue.poll(); // empty if there was a newest
        return next;
    }

    private Supplier<Optional<WatchEvent>> takeOpening(Opening first) {
        NamespaceView last = queue.isEmpty() ? newest : queue.getLast().after();
        NamespaceView whole = isLatest && last != null ? last : first.present();
        Supplier<Optional<WatchEvent>> next = () -> Optional.of(DifferenceEvents.whole(first.kind(), selection, whole));
        if (isLatest) {
            heard = DeliveredState.of(whole);
            newest = null;
            queue.clear();
        }
        opening = null;
        return next;
    }

    private Optional<WatchEvent> replayed(RecentCommit recent) {
        CommitChanges changes = CommitChanges.of(recent);
        List<KeyChange> matching = changes.in(namespace, selection);
        return matching.isEmpty()
                ? Optional.empty()
                : Optional.of(event(namespace, firstEpoch, changes.commit(), matching));
    }

    /** @param knownEpoch that of any view of the commit's cluster */
    private static WatchEvent event(String namespace, long knownEpoch, Commit commit, List<KeyChange> matching) {
        long epoch = ListenerEpoch.withCounter(knownEpoch, commit.head().epoch());
        return WatchEventAccess.EVENT.get().ofCommit(namespace, epoch, commit, matching);
    }

    /** The listener need not hear of it; what it knows is as good as the view, unless something waits. */
    private void passBy(NamespaceView after) {
        isInOtherEpoch &= skipped != null && skipped.epoch() != after.epoch();
        if (queue.isEmpty() && newest == null) {
            heard = DeliveredState.of(after);
        }
    }

    private void bridge(NamespaceView after) {
        queue.clear();
        newest = after;
    }

    private boolean isSkipped(NamespaceView after) {
        Start.After known = skipped;
        if (known == null) {
            return false;
        }
        if (known.covers(after)) {
            return true;
        }
        skipped = null;
        return false;
    }

    private record Opening(WatchEvent.Kind kind, NamespaceView present) {}

    /** @param event null for the difference to what was heard before */
    private record Waiting(@Nullable WatchEvent event, NamespaceView after) {}
}
