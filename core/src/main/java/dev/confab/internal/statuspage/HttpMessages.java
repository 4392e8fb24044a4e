package dev.confab.internal.statuspage;

import io.netty.buffer.Unpooled;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Objects;

/** Converts between Netty's HTTP messages and the page's, and limits the size of requests. */
final class HttpMessages {

    private static final int LINE_BYTES_MAX = 8 * 1024;

    /** Browsers send the cookies of everything else that runs on localhost. */
    private static final int HEADER_BYTES_MAX = 32 * 1024;

    private static final int CHUNK_BYTES_MAX = 8 * 1024;

    /** The page loads nothing from elsewhere, is shown in no other page, kept by no cache, and read by no page of another origin. */
    private static final Map<String, String> HEADERS = Map.of(
            "Cache-Control", "no-store",
            "Content-Security-Policy",
                    "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:;"
                            + " base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "no-referrer",
            "X-Content-Type-Options", "nosniff");

    private HttpMessages() {}

    /** Accepts a line that ends without CR, as the last one of {@code echo -e "GET /live HTTP/1.0\r\n" | nc} does. */
    static HttpServerCodec codec() {
        try {
            return new HttpServerCodec(new HttpDecoderConfig()
                    .setMaxInitialLineLength(LINE_BYTES_MAX)
                    .setMaxHeaderSize(HEADER_BYTES_MAX)
                    .setStrictLineParsing(false));
        } catch (NoSuchMethodError | NoClassDefFoundError e) {
            // a Netty without this option accepts such lines anyway
            return new HttpServerCodec(LINE_BYTES_MAX, HEADER_BYTES_MAX, CHUNK_BYTES_MAX);
        }
    }

    /** Whether another request may follow. None follows a body: a proxy might disagree about where that ends. */
    static boolean isKeepAlive(HttpRequest request) {
        return request.decoderResult().isSuccess()
                && HttpUtil.isKeepAlive(request)
                && !request.headers().contains("Transfer-Encoding")
                && request.headers().get("Content-Length", "0").equals("0");
    }

    static PageRequest request(HttpRequest request, SocketChannel channel) throws URISyntaxException {
        URI target = new URI(request.uri());
        HttpHeaders headers = request.headers();
        boolean isForwarded = headers.contains("Forwarded") || headers.contains("X-Forwarded-For");
        boolean isLoopback = channel.remoteAddress().getAddress().isLoopbackAddress()
                && channel.localAddress().getAddress().isLoopbackAddress();
        return new PageRequest(
                request.method().name(),
                Objects.requireNonNullElse(target.getPath(), ""),
                target.getRawQuery(),
                headers.get("Host"),
                headers.get("Accept", ""),
                isLoopback && !isForwarded);
    }

    /** Returns the answer to a request that could not be decoded. */
    static PageResponse refusal(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return PageResponse.line(414, "the request line may have at most " + LINE_BYTES_MAX + " bytes");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return PageResponse.line(
                    431, "the headers may have at most " + HEADER_BYTES_MAX + " bytes; delete this host's cookies");
        }
        return PageResponse.line(400, "expected an HTTP/1.1 request with a valid URL, without TLS");
    }

    /** The codec leaves out the body if the request was HEAD. */
    static FullHttpResponse response(PageResponse answer, boolean isLast) {
        byte[] body = answer.bytes();
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.status()), Unpooled.wrappedBuffer(body));
        HEADERS.forEach(response.headers()::set);
        response.headers()
                .set("Date", DateFormatter.format(Date.from(Instant.now())))
                .set("Content-Type", answer.contentType())
                .setInt("Content-Length", body.length)
                .set("Connection", isLast ? "close" : "keep-alive");
        return response;
    }
}
