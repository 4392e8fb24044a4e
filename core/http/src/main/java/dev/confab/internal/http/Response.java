package dev.confab.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.Map;

/** An answer to a request. Immutable by agreement: nobody writes to the body, which many answers may share. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Response(int status, Map<String, String> headers, byte[] body) {
    public static final String TEXT = "text/plain; charset=utf-8";
    public static final String HTML = "text/html; charset=utf-8";
    public static final String JSON = "application/json";

    public static Response of(int status, String contentType, String body) {
        return new Response(status, Map.of("Content-Type", contentType), body.getBytes(UTF_8));
    }

    /** Returns a line of text. */
    public static Response line(int status, String line) {
        return of(status, TEXT, line + "\n");
    }

    /** Returns this with one more header. */
    public Response with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Response(status, more, body);
    }

    /** Returns this as the last answer of its connection. */
    public Response closing() {
        return with("Connection", "close");
    }

    boolean isClosing() {
        return "close".equals(headers.get("Connection"));
    }

    public String text() {
        return new String(body, UTF_8);
    }
}
