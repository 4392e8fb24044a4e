package dev.confab.internal.statuspage;

import dev.confab.internal.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** A file that the page loads from its own node. */
final class Asset {

    private Asset() {}

    static Response read(String name, String contentType) {
        try (InputStream in = Asset.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing beside " + Asset.class);
            }
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Response.of(200, contentType + "; charset=utf-8", text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
