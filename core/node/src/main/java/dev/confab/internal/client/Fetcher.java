package dev.confab.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.layers.Excerpt;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Tokens;
import dev.confab.internal.state.codec.StateCodec;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Asks for what has changed in a client's layers, and puts it into the replica in one step. An answer is merged with the state that
 * its request named, and the replica takes only what is ahead, so several fetches may run at once. Thread-safe.
 */
final class Fetcher {

    static final int ANSWER_BYTES_MAX = 256 << 20;

    private static final Duration LOOP_MAX = Duration.ofSeconds(10);

    private final Upstream upstream;
    private final List<String> layers;
    private final LocalState local;
    private final NodeThreads threads;
    private final Optional<ExcerptFile> file;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile @Nullable Confirmed confirmed;

    /**
     * Set while the replica may be of another history than the cluster's, as after its disks were set back: at the start, and once a
     * node lacks commits. Parts of the two must not be merged.
     */
    private volatile boolean needsWhole = true;

    private interface Step {
        void run() throws RequestFailure;
    }

    /** The replica has all that was acknowledged in that epoch before that time. */
    private record Confirmed(Epoch epoch, long asOfNanos) {}

    /** @param asOfMillis see {@link Excerpt#AS_OF} */
    private record Answer(State parts, OptionalLong asOfMillis) {}

    Fetcher(Upstream upstream, List<String> layers, LocalState local, NodeThreads threads, Optional<ExcerptFile> file) {
        this.upstream = upstream;
        this.layers = layers;
        this.local = local;
        this.threads = threads;
        this.file = file;
    }

    /**
     * Blocks until a layer has changed, for that time at most.
     *
     * @return whether one had
     */
    boolean fetch(Duration waitMax) throws RequestFailure {
        boolean isWhole = needsWhole;
        State own = local.replica().state();
        State base = isWhole ? State.EMPTY : own;
        long askedNanos = System.nanoTime();
        Answer answer =
                upstream.send(new Upstream.Request("GET", target(base, waitMax), new byte[0], waitMax), this::read);
        State next = Excerpt.merge(base, answer.parts());
        Head head = next.head();
        if (lacks(next, own, isWhole || answer.asOfMillis().orElse(0) > 0)) {
            needsWhole = true;
            throw RequestFailure.unavailable(
                    upstream.url() + " leads to a node at " + head + ", which lacks commits of this client at "
                            + own.head() + "; if the cluster runs on an older copy of its disks, " + reset());
        }
        boolean hasNews = own.head().isBehind(head)
                && (answer.parts().namespaceCount() > 0
                        || !head.epoch().equals(own.head().epoch()));
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
        onLoop(() -> {
            take(next, hasNews);
            answer.asOfMillis()
                    .ifPresent(millis -> confirm(new Confirmed(
                            head.epoch(), askedNanos + TimeUnit.MILLISECONDS.toNanos(Math.min(millis, tookMillis)))));
        });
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

    /** Ends the fetches that wait for the loop, which drops its tasks at the end. */
    void close() {
        closed.completeExceptionally(RequestFailure.unavailable("this client is closed"));
    }

    /** The age of the replica; empty if no node has confirmed a state of that epoch. */
    OptionalLong ageNanos(Epoch epoch, long nowNanos) {
        Confirmed last = confirmed;
        return last == null || !last.epoch().equals(epoch)
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, nowNanos - last.asOfNanos()));
    }

    private String target(State base, Duration waitMax) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (!layers.equals(LayerList.usual(layers.get(0)))) {
            layers.forEach(layer -> query.add("layer=" + encoded(layer)));
        }
        if (base.revision() > 0) {
            query.add("after=" + encoded(Tokens.of(base).toString()));
            if (!waitMax.isZero()) {
                query.add("wait=" + waitMax.toMillis() + "ms");
            }
        }
        return "/v1/excerpts/" + encoded(layers.get(0)).replace("%2F", "/") + query;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private Answer read(HttpURLConnection answer, InputStream body) throws IOException, RequestFailure {
        if (!String.valueOf(answer.getContentType()).startsWith(Excerpt.CONTENT_TYPE)) {
            throw RequestFailure.unavailable(
                    upstream.url() + " answers with something other than an excerpt; check the URL, and any proxy");
        }
        if (answer.getContentLengthLong() > ANSWER_BYTES_MAX) {
            throw RequestFailure.refused("the layers of a client may have at most " + ANSWER_BYTES_MAX
                    + " bytes, but have " + answer.getContentLengthLong()
                    + "; move values out of them, or make this application a node");
        }
        String asOf = answer.getHeaderField(Excerpt.AS_OF);
        try {
            return new Answer(
                    StateCodec.decode(body.readNBytes(ANSWER_BYTES_MAX)),
                    asOf == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(asOf)));
        } catch (RuntimeException e) {
            throw RequestFailure.unavailable(
                    "the answer of " + upstream.url() + " is damaged (" + e.getMessage() + "); check any proxy");
        }
    }

    /** Takes that state if it is ahead, and ignores an older one of the same epoch. On the loop. */
    private void take(State next, boolean hasNews) throws RequestFailure {
        Head own = local.replica().state().head();
        if (local.clusterBinding().isForeign(next)) {
            throw foreign("another cluster than the one that this client's values are from");
        } else if (local.replica().advance(next)) {
            file.ifPresent(copy -> copy.keep(next, hasNews ? ExcerptFile.When.SOON : ExcerptFile.When.AT_CLOSE));
        } else if (next.head().epoch().compareTo(own.epoch()) < 0) {
            throw RequestFailure.unavailable(upstream.url() + " leads to a node at " + next.head()
                    + ", which has missed a recovery; this client is at " + own);
        } else if (!next.head().epoch().equals(own.epoch())) {
            throw foreign("a cluster at " + next.head() + ", which does not continue this client's " + own);
        }
    }

    private RequestFailure foreign(String what) {
        return RequestFailure.refused(upstream.url() + " leads to " + what + "; correct the URL, or " + reset());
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
            throw RequestFailure.unavailable("this client is closed");
        } catch (ExecutionException | TimeoutException e) {
            throw e.getCause() instanceof RequestFailure failure
                    ? failure
                    : RequestFailure.unavailable("an answer could not be applied: " + e);
        }
    }
}
