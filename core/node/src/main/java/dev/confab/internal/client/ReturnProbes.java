package dev.confab.internal.client;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.client.ExcerptRequests.Answer;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Continuations;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * After a client has left a history, asks its other URLs whether that is live again. The polls would never notice, since they stay with a
 * URL that serves. A URL is no longer asked once it has the client's present history. Thread-safe.
 */
final class ReturnProbes {

    private final Upstreams upstreams;
    private final ClientSettings settings;
    private final NodeOptions options;
    private final Replica replica;
    private final HistorySwitch historySwitch;
    private final NodeThreads threads;
    private final Runnable fetchNow;
    private final AtomicBoolean isDue = new AtomicBoolean(true);

    /** What each URL served when it was last asked; nothing if it did not answer or was not live. */
    private final Map<URI, Seen> seen = new ConcurrentHashMap<>();

    /** @param own the client's epoch at that time */
    private record Seen(Epoch own, boolean isThirdHistory) {

        boolean servesOwn(Epoch present) {
            return own.equals(present) && !isThirdHistory;
        }

        boolean servesThird(Epoch present) {
            return own.equals(present) && isThirdHistory;
        }
    }

    ReturnProbes(
            Upstreams upstreams,
            ClientSettings settings,
            NodeOptions options,
            Replica replica,
            HistorySwitch historySwitch,
            NodeThreads threads,
            Runnable fetchNow) {
        this.upstreams = upstreams;
        this.settings = settings;
        this.options = options;
        this.replica = replica;
        this.historySwitch = historySwitch;
        this.threads = threads;
        this.fetchNow = fetchNow;
    }

    /** Call it after each poll that succeeds. Does not block. */
    void probeIfDue() {
        if (historySwitch.left().hasLeftAny(replica.state()) && isDue.compareAndSet(true, false)) {
            threads.request(this::probeAll, Duration.ZERO);
        }
    }

    /** The client may have entered a copy, and its cluster been restored afterwards. Only an operator can tell the two apart. */
    Optional<String> problem() {
        Epoch own = replica.state().head().epoch();
        return seen.entrySet().stream()
                .filter(each -> each.getValue().servesThird(own))
                .map(each -> each.getKey() + " and " + upstreams.current().url()
                        + " serve two live timelines with the same past, so this client may have the values of a copy;"
                        + " stop the copy, or remove its URL")
                .findFirst();
    }

    private void probeAll() {
        try {
            upstreams.forProbes().forEach(this::probe);
        } finally {
            Duration pause = Collections.min(
                    List.of(Poller.WAIT_MAX, options.liveWithin().dividedBy(2)));
            var unused = threads.later(pause, () -> isDue.set(true));
        }
    }

    private void probe(Upstream other) {
        State own = replica.state();
        URI url = other.url();
        Epoch epoch = own.head().epoch();
        Seen last = seen.get(url);
        if (url.equals(upstreams.current().url()) || (last != null && last.servesOwn(epoch))) {
            return;
        }
        State served = liveState(other, own).orElse(null);
        if (served == null) {
            seen.remove(url);
        } else if (historySwitch.left().isReturn(own, served)) {
            upstreams.moveTo(url);
            fetchNow.run();
        } else {
            seen.put(url, new Seen(epoch, !new Timeline(own).isSameHistoryAs(served)));
        }
    }

    private Optional<State> liveState(Upstream other, State own) {
        try {
            Answer answer = new ExcerptRequests(other, settings, options).after(own, Duration.ZERO);
            return Optional.of(answer.mergedWith(own))
                    .filter(state -> answer.isConfirmed(options.liveWithin()) && Continuations.areRelated(own, state));
        } catch (RequestFailure e) {
            return Optional.empty();
        }
    }
}
