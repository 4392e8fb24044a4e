package dev.confab.internal.api;

import static dev.confab.internal.api.ServedCluster.ADMIN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.Http;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages valid requests to every route. For a long run, set {@code confab.api.rounds} and {@code confab.api.seed}. */
final class RequestFuzzTest extends SharedCluster {
    private static final int ROUNDS = Integer.getInteger("confab.api.rounds", 1000);
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|[\\w.%-]+");
    private static final List<String> WORDS = List.of(
            "",
            " ",
            "0",
            "-1",
            "1e999",
            "9".repeat(18),
            "9".repeat(30),
            "PT2562047788015215H",
            "106751991167300d",
            "1ns",
            "NaN%",
            "null",
            "true",
            "[]",
            "{}",
            "[null]",
            "*",
            "..",
            "/",
            "//",
            "%",
            "%00",
            "%ff",
            "%2F",
            "%20",
            "?",
            "&",
            "\r\n",
            "\0",
            "\u00ff",
            "\\ud800",
            "\\u0000",
            "[".repeat(3000),
            "x".repeat(2000),
            ".confab/rollouts",
            "0000-01-01T00:00:00+18:00",
            "9999-12-31T23:59:59Z",
            "regex=(",
            "type=json json-schema=x",
            "json:x",
            "a.b",
            "a[0]",
            "secret/x");

    @Test
    @Tag("system")
    void shouldEndEveryDamagedRequestWithoutAnInternalError() throws IOException {
        Random random = new Random(SEED);
        for (int round = 0; round < ROUNDS; round++) {
            String example = any(random, ServedCluster.examples("prod/fuzz" + round / 500));
            String request = damaged(random, served.withId(example));
            String description = "seed " + SEED + ", round " + round + ": " + request;
            try (Socket socket = new Http(served.port).open()) {
                socket.getOutputStream().write(request.getBytes(ISO_8859_1));
                socket.shutdownOutput();

                assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
                        .as(description)
                        .doesNotContain("HTTP/1.1 500");
            } catch (IOException e) {
                throw new IOException(description, e);
            }
        }
        admin.send("PUT keys/prod/after/a 1").is("200");
    }

    /** Most damage is done to the URL or the body alone, so that the request gets as far as its operation. */
    private static String damaged(Random random, String example) {
        String[] parts = (example.replace('\'', '"') + " ").split(" ", 3);
        int place = random.nextInt(5);
        String url = place == 0 || (place < 3 && parts[2].isEmpty()) ? mutated(random, parts[1]) : parts[1];
        String body = place == 1 || place == 2 ? mutated(random, parts[2]) : parts[2];
        String condition = any(random, List.of("If-Match", "If-None-Match")) + ": "
                + any(random, List.of("*", served.node.token().toString(), any(random, WORDS)));
        String request = parts[0] + " /v1/" + url + " HTTP/1.1\r\nAuthorization: Bearer " + ADMIN + "\r\n"
                + (place == 3 ? condition + "\r\n" : "")
                + (random.nextInt(4) == 0
                        ? "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(body.length()) + "\r\n" + body
                                + "\r\n0\r\n\r\n"
                        : "Content-Length: " + body.length() + "\r\n\r\n" + body);
        return place == 4 ? mutated(random, request) : request;
    }

    /** Replaces a word, or a few characters anywhere. */
    private static String mutated(Random random, String text) {
        List<MatchResult> words = WORD.matcher(text).results().toList();
        if (words.isEmpty() || random.nextInt(4) == 0) {
            int from = random.nextInt(text.length() + 1);
            return text.substring(0, from)
                    + (char) random.nextInt(256)
                    + text.substring(Math.min(text.length(), from + random.nextInt(4)));
        }
        MatchResult word = any(random, words);
        String quote = word.group().startsWith("\"") && random.nextInt(4) > 0 ? "\"" : "";
        return text.substring(0, word.start()) + quote + any(random, WORDS) + quote + text.substring(word.end());
    }
}
