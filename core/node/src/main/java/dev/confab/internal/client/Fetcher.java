package dev.confab.internal.client;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.client.ExcerptRequests.Answer;
import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.state.Continuations;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.state.rollout.RolloutExcerpt;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks for what has changed in a client's layers, and puts it into the replica in one step. An answer is merged with the state that
 * its request named, and the replica takes only what is ahead, so several fetches may run at once. Thread-safe.
 */
final class Fetcher {

    private static final Duration LOOP_MAX = Duration.ofSeconds(10);

    /** Longer than any poll. A process that was suspended may have missed an outage without a failure. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(20);

    private final Upstreams upstreams;
    private final UrlSearch search;
    private final Function<Upstream, ExcerptRequests> requestsTo;
    private final Duration liveWithin;
    private final LocalState local;
    private final NodeThreads threads;
    private final Optional<ExcerptFile> file;
    private final AgeClock clock;
    private final HistorySwitch historySwitch;
    private final boolean hadCopy;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile @Nullable Confirmed confirmed;
    private volatile boolean hasBeenAnswered;
    private volatile boolean areRolloutsOffered;
    private volatile long appliedNanos;

    /**
     * Set while the replica may be of another history than the cluster's, as after its disks were set back: at the start, after an
     * outage, and once a node lacks commits. Parts of the two must not be merged.
     */
    private volatile boolean needsWhole = true;

    private interface Fetch {
        /** Returns whether a layer has changed. */
        boolean run() throws RequestFailure;
    }

    private interface Step {
        void run() throws RequestFailure;
    }

    /** The replica has all that was acknowledged in that epoch before that time. */
    private record Confirmed(Epoch epoch, long asOfNanos) {}

    Fetcher(
            Upstreams upstreams,
            ClientSettings settings,
            NodeOptions options,
            LocalState local,
            NodeThreads threads,
            Optional<ExcerptFile> file,
            AgeClock clock) {
        this.upstreams = upstreams;
        this.search = new UrlSearch(upstreams, settings, options, clock, threads.searches());
        this.requestsTo = upstream -> new ExcerptRequests(upstream, settings, options);
        this.liveWithin = options.liveWithin();
        this.local = local;
        this.threads = threads;
        this.file = file;
        this.clock = clock;
        this.appliedNanos = clock.nanos();
        this.hadCopy = local.replica().state().revision() > 0;
        LeftHistories left =
                file.filter(any -> hadCopy).map(ExcerptFile::loadLeft).orElse(LeftHistories.NONE);
        this.historySwitch = new HistorySwitch(options.node(), settings.urls(), liveWithin, left);
    }

    HistorySwitch historySwitch() {
        return historySwitch;
    }

    /** All times of this class are by {@link AgeClock#nanos}, so an answer that comes after a sleep confirms only the time before it. */
    AgeClock clock() {
        return clock;
    }

    /**
     * Blocks until a layer has changed, for that time at most. After a failure, the next fetch asks the next URL.
     *
     * @return whether one had
     * @throws RequestFailure also if the first answer is stale, whose values are taken all the same
     */
    boolean fetch(Duration waitMax) throws RequestFailure {
        Upstream upstream = upstreams.current();
        ExcerptRequests requests = requestsTo.apply(upstream);
        return noteOutcome(upstream, () -> hasBeenAnswered ? fetchNext(requests, waitMax) : fetchFirst(requests));
    }

    /**
     * As {@link #fetch}, for a start: asks all addresses until one serves, and waits for no change.
     *
     * @throws RequestFailure of the kind {@code STALE} if any URL was
     */
    boolean fetchFromAny() throws RequestFailure {
        boolean isFirst = !hasBeenAnswered;
        State own = local.replica().state();
        List<RequestFailure> failures = new ArrayList<>();
        UrlSearch.Question question = requests -> isFirst ? requests.whole() : requests.wholeInPlaceOf(own);
        if (search.run(question, reply -> tryApply(reply, own, isFirst, failures::add))
                .isPresent()) {
            return !local.replica().state().head().equals(own.head());
        }
        if (historySwitch.urlToSwitchTo().isEmpty()) {
            throw RequestFailure.ofRound(failures);
        }
        return fetch(Duration.ZERO); // that URL answered before the others had failed
    }

    private boolean tryApply(UrlSearch.Reply reply, State own, boolean isFirst, Consumer<RequestFailure> onFailure) {
        Fetch fetch = isFirst
                ? () -> applyFirst(reply.answer(), own, reply.askedNanos())
                : () -> apply(reply.answer(), State.EMPTY, own, reply.askedNanos());
        try {
            noteOutcome(reply.upstream(), fetch);
            return true;
        } catch (RequestFailure e) {
            onFailure.accept(e);
            return false;
        }
    }

    private boolean noteOutcome(Upstream upstream, Fetch fetch) throws RequestFailure {
        try {
            boolean hasNews = fetch.run();
            upstreams.onFetched(upstream);
            historySwitch.onFetched();
            return hasNews;
        } catch (RequestFailure e) {
            if (e.kind() != RequestFailure.Kind.BUSY) {
                needsWhole = true;
            }
            historySwitch.onFailed(upstream.url(), e.kind(), ownHistory(), clock.nanos());
            RequestFailure ofAll = upstreams.onFetchFailed(upstream, e);
            historySwitch.urlToSwitchTo().ifPresent(upstreams::moveTo);
            throw ofAll;
        }
    }

    private boolean fetchFirst(ExcerptRequests requests) throws RequestFailure {
        State own = local.replica().state();
        long askedNanos = clock.nanos();
        return applyFirst(requests.whole(), own, askedNanos);
    }

    /** @param own the replica's state at the request */
    private boolean applyFirst(Answer answer, State own, long askedNanos) throws RequestFailure {
        hasBeenAnswered = true;
        if (answer.isLive(liveWithin)) {
            return apply(answer, State.EMPTY, own, askedNanos);
        }
        State present = local.replica().state(); // another stale node may have answered meanwhile
        if (present.head().isBehind(answer.parts().head()) && new Timeline(present).isSameHistoryAs(answer.parts())) {
            onLoop(() -> take(answer, answer.parts(), true));
        }
        throw new RequestFailure(
                RequestFailure.Kind.STALE,
                answer.url()
                        + " leads to a node whose values no leader confirms; run confab status to see what its cluster lacks");
    }

    private boolean fetchNext(ExcerptRequests requests, Duration waitMax) throws RequestFailure {
        long askedNanos = clock.nanos();
        if (needsWhole || askedNanos - appliedNanos > SILENCE_MAX.toNanos()) {
            return fetchWhole(requests);
        }
        State own = local.replica().state();
        Optional<Answer> answer = requests.afterByKeys(own, waitMax);
        return answer.isPresent() ? apply(answer.get(), own, own, askedNanos) : fetchWhole(requests);
    }

    private boolean fetchWhole(ExcerptRequests requests) throws RequestFailure {
        long askedNanos = clock.nanos();
        State own = local.replica().state();
        return apply(requests.wholeInPlaceOf(own), State.EMPTY, own, askedNanos);
    }

    /** @param base empty if the answer is whole, and else the replica's state at the request */
    private boolean apply(Answer answer, State base, State own, long askedNanos) throws RequestFailure {
        boolean isWhole = base.revision() == 0;
        State next = answer.mergedWith(base);
        Head head = next.head();
        if (lacks(next, own, isWhole || answer.asOfMillis().orElse(0) > 0)) {
            throw RequestFailure.unavailable(
                    answer.url() + " leads to a node at " + head + ", which lacks commits of this client at "
                            + own.head() + "; if the cluster runs on an older copy of its disks, " + reset());
        }
        boolean hasNews = !head.epoch().equals(own.head().epoch())
                || (own.head().isBehind(head) && answer.parts().namespaceCount() > 0);
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - askedNanos);
        onLoop(() -> {
            take(answer, next, hasNews);
            areRolloutsOffered = answer.rolloutsTag().isPresent();
            answer.asOfMillis()
                    .ifPresent(millis -> confirm(new Confirmed(
                            head.epoch(), askedNanos + TimeUnit.MILLISECONDS.toNanos(Math.min(millis, tookMillis)))));
        });
        if (askedNanos - appliedNanos > 0) {
            appliedNanos = askedNanos;
        }
        if (isWhole) {
            needsWhole = false;
        }
        return hasNews;
    }

    /**
     * Whether a node lacks commits of the client. An excerpt has no hash chain, so the time tells two commits of one revision apart.
     *
     * @param mustNotLag whether the client needs a whole state, or the node's was complete after the client had its own
     */
    private static boolean lacks(State node, State own, boolean mustNotLag) {
        if (!node.head().epoch().equals(own.head().epoch())) {
            return false;
        }
        return node.revision() == own.revision()
                ? !node.time().equals(own.time())
                : mustNotLag && node.revision() < own.revision();
    }

    int urlCount() {
        return upstreams.size();
    }

    boolean hasSeveralAddresses() {
        return search.hasSeveralAddresses();
    }

    boolean areRolloutsOffered() {
        return areRolloutsOffered;
    }

    /** Ends the fetches that wait for the loop, which drops its tasks at the end. */
    void close() {
        closed.completeExceptionally(RequestFailure.closed());
    }

    /** How long the view stays live without another answer; at most zero if it is not live. */
    Duration liveFor() {
        Confirmed last = confirmed;
        return last == null ? Duration.ZERO : liveWithin.minusNanos(clock.nanos() - last.asOfNanos());
    }

    /** The age of the replica; empty if no node has confirmed a state of that epoch. */
    OptionalLong ageNanos(Epoch epoch, long nowNanos) {
        Confirmed last = confirmed;
        return last == null || !last.epoch().equals(epoch)
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, nowNanos - last.asOfNanos()));
    }

    /** Takes that state if it is ahead, and ignores an older one of the same epoch. On the loop. */
    private void take(Answer answer, State next, boolean hasNews) throws RequestFailure {
        URI url = answer.url();
        State own = local.replica().state();
        if (!new Timeline(own).isSameHistoryAs(next)) {
            switchHistory(answer, own, next);
        } else if (local.replica().advance(next)) {
            keep(url, next, hasNews ? ExcerptFile.When.SOON : ExcerptFile.When.AT_CLOSE);
        } else if (!next.head().epoch().equals(own.head().epoch())) {
            throw RequestFailure.unavailable(url + " leads to a node at " + next.head()
                    + ", which has missed that its cluster was continued; this client is at " + own.head());
        } else if (!RolloutExcerpt.tagOf(next).equals(RolloutExcerpt.tagOf(own))) {
            local.replica().amend(next);
        }
        file.ifPresent(
                disk -> disk.noteUrl(new ExcerptFile.Copy(url, local.replica().state(), historySwitch.left())));
    }

    private void switchHistory(Answer answer, State own, State next) throws RequestFailure {
        URI url = answer.url();
        if (!Continuations.areRelated(own, next)) {
            throw RequestFailure.refused(
                    url + " leads to another cluster than the one that this client's values are from;"
                            + " correct the URL, or " + reset());
        } else if (new Timeline(own).firstEpoch().equals(new Timeline(next).firstEpoch())) {
            throw RequestFailure.refused(url + " leads to a cluster at " + next.head()
                    + ", which was continued from backups that lack commits of this client at " + own.head()
                    + "; correct the URL, or " + reset());
        } else if (!answer.isConfirmed(liveWithin)) {
            throw RequestFailure.unavailable(url + " leads to another timeline, at " + next.head()
                    + ", which no leader confirms; run confab status there");
        }
        historySwitch.enter(url, own, next, ownHistory());
        local.replica().replace(next);
        keep(url, next, ExcerptFile.When.SOON);
    }

    private HistorySwitch.OwnHistory ownHistory() {
        if (confirmed == null && !hadCopy) {
            return HistorySwitch.OwnHistory.UNCONFIRMED;
        }
        return liveFor().compareTo(Duration.ZERO) > 0 ? HistorySwitch.OwnHistory.LIVE : HistorySwitch.OwnHistory.SILENT;
    }

    private void keep(URI url, State excerpt, ExcerptFile.When when) {
        file.ifPresent(copy -> copy.keep(new ExcerptFile.Copy(url, excerpt, historySwitch.left()), when));
    }

    private String reset() {
        return file.map(copy -> "stop this application, delete " + copy.path() + " and start it again")
                .orElse("restart this application to take the new values");
    }

    private void confirm(Confirmed next) {
        Confirmed last = confirmed;
        if (last == null || !last.epoch().equals(next.epoch()) || next.asOfNanos() - last.asOfNanos() > 0) {
            confirmed = next;
        }
    }

    /** Blocks until the loop has run that step. The wait has a limit, since an {@code Error} can lose a task. */
    private void onLoop(Step step) throws RequestFailure {
        CompletableFuture<Void> done = new CompletableFuture<>();
        threads.loop().execute(() -> {
            try {
                step.run();
                done.complete(null);
            } catch (RequestFailure | RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        try {
            CompletableFuture.anyOf(done, closed).get(LOOP_MAX.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RequestFailure.closed();
        } catch (ExecutionException | TimeoutException e) {
            throw e.getCause() instanceof RequestFailure failure
                    ? failure
                    : RequestFailure.unavailable("an answer could not be applied: " + e);
        }
    }
}
