package dev.confab.internal.client;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.client.RequestFailure.Kind;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides when a client changes to another history with the same past. That may be its cluster after a restore, or a copy beside its living
 * cluster, and no counter tells which. So it enters a live history only if its own is gone on all URLs, and returns to one that it has left
 * as soon as that is live. Thread-safe.
 */
final class HistorySwitch {

    private static final Log LOG = Log.of(HistorySwitch.class);

    private final PeerId client;
    private final List<URI> urls;
    private final Duration liveWithin;

    /** What each URL has shown of the client's history since a fetch last succeeded. */
    private final Map<URI, Failure> failures = new HashMap<>();

    private final Set<URI> warnedOf = new HashSet<>();
    private LeftHistories left;

    /**
     * @param sinceNanos since when the URL fails in this way
     * @param isGone whether that shows that it does not serve the client's history
     */
    private record Failure(Kind kind, long sinceNanos, boolean isGone) {}

    /** What a client knows of its own history. */
    enum OwnHistory {
        /** A node has confirmed it within {@code live-within}. */
        LIVE,
        SILENT,
        /** The client started without values, and has only those of a stale node. */
        UNCONFIRMED
    }

    HistorySwitch(PeerId client, List<URI> urls, Duration liveWithin, LeftHistories left) {
        this.client = client;
        this.urls = urls;
        this.liveWithin = liveWithin;
        this.left = left;
    }

    synchronized LeftHistories left() {
        return left;
    }

    synchronized void onFetched() {
        failures.clear();
    }

    /** A failure from the time when the view was still live does not count: the node may be back by now. */
    synchronized void onFailed(URI url, Kind kind, OwnHistory own, long nowNanos) {
        Failure last = failures.get(url);
        long sinceNanos = last != null && last.kind() == kind ? last.sinceNanos() : nowNanos;
        boolean isGone = switch (kind) {
            case STALE -> nowNanos - sinceNanos >= liveWithin.toNanos();
            case BUSY, DENIED -> false; // a copy would still accept a token that was revoked
            case UNAVAILABLE, UNREACHABLE, REFUSED, OTHER_HISTORY -> true;
        };
        failures.put(url, new Failure(kind, sinceNanos, isGone && own != OwnHistory.LIVE));
    }

    /** Whether a URL has another live history, which the client may soon enter. */
    synchronized boolean hasOtherLiveHistory() {
        return withOtherHistory().findAny().isPresent();
    }

    /** A URL with another live history, if all URLs have failed. Its cluster should know that the client lacks its values. */
    synchronized Optional<URI> awaitedUrl() {
        return withOtherHistory().filter(any -> failures.size() == urls.size()).findFirst();
    }

    private Stream<URI> withOtherHistory() {
        return failures.keySet().stream()
                .filter(url -> Objects.requireNonNull(failures.get(url)).kind() == Kind.OTHER_HISTORY);
    }

    /** A URL whose history the client will enter at its next request there. */
    synchronized Optional<URI> urlToSwitchTo() {
        return withOtherHistory().filter(url -> notGone(url).isEmpty()).findFirst();
    }

    /**
     * Notes that the client changes to that live state now.
     *
     * @throws RequestFailure if it must not
     */
    synchronized void enter(URI url, State present, State next, OwnHistory own) throws RequestFailure {
        if (left.isReturn(present, next)) {
            LOG.warn(
                    "[{}] returns from {} to {} at {}: the history that it had left is live again; check that no URL leads to a copy",
                    client,
                    present.head(),
                    next.head(),
                    url);
        } else {
            requireGone(url, next, own);
            left = left.with(present);
            LOG.warn(
                    "[{}] switches from {} to {} at {}: no URL serves its history, and that one began from a restore, a recovery"
                            + " or a backup; check for writes that are lost",
                    client,
                    present.head(),
                    next.head(),
                    url);
        }
        warnedOf.clear();
    }

    private void requireGone(URI url, State next, OwnHistory own) throws RequestFailure {
        List<URI> notGone = notGone(url);
        if (own == OwnHistory.UNCONFIRMED || (own == OwnHistory.SILENT && notGone.isEmpty())) {
            return;
        }
        String text = url + " leads to another timeline with the same past, at " + next.head()
                + "; this client switches to it once its own has been gone on all URLs for live-within, "
                + liveWithin.toSeconds() + " s";
        if (own == OwnHistory.LIVE && warnedOf.add(url)) {
            LOG.warn("[{}] {}. That is normal after a restore; otherwise remove the URL", client, text);
        }
        boolean isDenied = notGone.stream()
                .map(failures::get)
                .anyMatch(failure -> failure != null && failure.kind() == Kind.DENIED);
        throw new RequestFailure(
                Kind.OTHER_HISTORY,
                text
                        + (isDenied
                                ? ". A live node that denies the token may still have it: correct the token, or remove that URL"
                                : ""));
    }

    private List<URI> notGone(URI except) {
        return urls.stream()
                .filter(url -> !url.equals(except))
                .filter(url -> !failures.containsKey(url) || !failures.get(url).isGone())
                .toList();
    }
}
