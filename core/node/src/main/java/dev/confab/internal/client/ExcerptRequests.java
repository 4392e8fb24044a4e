package dev.confab.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.layers.Excerpt;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.StateCodec;
import dev.confab.model.Token;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.StringJoiner;

/** Asks the URL for a client's layers, and decodes the answer. Thread-safe; a request blocks its caller. */
record ExcerptRequests(Upstream upstream, List<String> layers) {

    static final int ANSWER_BYTES_MAX = 256 << 20;

    /** @param asOfMillis see {@link Excerpt#AS_OF} */
    record Answer(State parts, OptionalLong asOfMillis, boolean isNodeReady) {

        boolean isLive(Duration liveWithin) {
            return isNodeReady && asOfMillis.isPresent() && -asOfMillis.getAsLong() <= liveWithin.toMillis();
        }
    }

    /** Returns all layers, even from a stale node. */
    Answer whole() throws RequestFailure {
        return after(Token.NOWHERE, Duration.ZERO);
    }

    /** Returns all layers from a live node. A node sends all for a position of another epoch, and a stale one refuses any position. */
    Answer wholeInPlaceOf(Token own) throws RequestFailure {
        return after(new Token(own.cluster(), own.epochCounter(), own.epochMark() ^ 1, own.revision()), Duration.ZERO);
    }

    /** Returns the layers that have changed after that position. */
    Answer after(Token position, Duration waitMax) throws RequestFailure {
        return upstream.send(new Upstream.Request("GET", target(position, waitMax), new byte[0], waitMax), this::read);
    }

    private String target(Token after, Duration waitMax) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (!layers.equals(LayerList.usual(layers.get(0)))) {
            layers.forEach(layer -> query.add("layer=" + encoded(layer)));
        }
        if (after.revision() > 0) {
            query.add("after=" + encoded(after.toString()));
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
                    asOf == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(asOf)),
                    Upstream.isNodeReady(answer));
        } catch (RuntimeException e) {
            throw RequestFailure.unavailable(
                    "the answer of " + upstream.url() + " is damaged (" + e.getMessage() + "); check any proxy");
        }
    }
}
