package dev.confab.cli.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.client.ApiUrl;
import dev.confab.internal.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A webhook's URL. Its path, query and login are secret, so no message quotes the file, or an exception that may. Immutable.
 *
 * @param uri without the login
 * @param authorization the header for the login
 */
record WebhookUrl(URI uri, Optional<String> authorization) {

    static final int FILE_BYTES_MAX = 16 * 1024;

    private static final Pattern URL = Pattern.compile(
            "(?i)(?<scheme>https?://)((?<login>[^/?#\\s]*)@)?(?<rest>(\\[[\\da-f:.]+]|[\\w.-]+)(:\\d{1,5})?([/?][^#\\s]*)?)");
    private static final int PORT_MAX = 65_535;

    /**
     * Checks the file now. A regular one is read again for each post, so that a URL can be replaced; a pipe can be read only once.
     *
     * @throws IllegalArgumentException if it has no usable URL, as the supplier does
     */
    static Supplier<WebhookUrl> in(String fileName, boolean isInsecure) {
        if (fileName.contains("://")) {
            throw new IllegalArgumentException(
                    "--to-file takes the name of a file, but was given a URL; put it into a file, since ps shows arguments");
        }
        Path file = Path.of(fileName);
        WebhookUrl first = read(file, isInsecure);
        return Files.isRegularFile(file) ? () -> read(file, isInsecure) : () -> first;
    }

    private static WebhookUrl read(Path file, boolean isInsecure) {
        WebhookUrl url = parse(onlyLine(file))
                .orElseThrow(() -> new IllegalArgumentException("expected a URL like https://HOST/PATH in " + file
                        + ", found other text; leave out quotes, and write blanks and other signs as in %20"));
        if (ApiUrl.isPlain(url.uri()) && !url.isLoopback() && !isInsecure) {
            throw new IllegalArgumentException("the webhook in " + file
                    + " is beyond this machine, so it needs https://; or --insecure if the network is trusted");
        }
        return url;
    }

    private static String onlyLine(Path file) {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(FILE_BYTES_MAX + 1);
        } catch (IOException e) {
            throw new IllegalArgumentException("--to-file must name a readable file with the webhook's URL ("
                    + e.getClass().getSimpleName() + ")");
        }
        List<String> lines = UserText.decodeReplacing(bytes)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        if (lines.size() != 1 || bytes.length > FILE_BYTES_MAX) {
            throw new IllegalArgumentException("expected one line with the webhook's URL in " + file + ", found "
                    + (bytes.length > FILE_BYTES_MAX ? "more than " + FILE_BYTES_MAX + " bytes" : lines.size())
                    + "; use one file and one confab notify for each webhook");
        }
        return lines.get(0);
    }

    private static Optional<WebhookUrl> parse(String text) {
        Matcher parts = URL.matcher(text);
        if (!parts.matches() || !text.matches("\\p{Graph}+")) {
            return Optional.empty();
        }
        try {
            URI uri = new URI(parts.group("scheme") + parts.group("rest"));
            Optional<String> login = Optional.ofNullable(parts.group("login")).map(WebhookUrl::basic);
            return ApiUrl.port(uri) > PORT_MAX ? Optional.empty() : Optional.of(new WebhookUrl(uri, login));
        } catch (URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String basic(String login) {
        String decoded = URLDecoder.decode((login.contains(":") ? login : login + ":").replace("+", "%2B"), UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(decoded.getBytes(UTF_8));
    }

    boolean contains(String word) {
        byte[] login = Base64.getDecoder().decode(authorization.orElse("").replace("Basic ", ""));
        return (uri.getSchemeSpecificPart() + new String(login, UTF_8)).contains(word);
    }

    boolean isLoopback() {
        return ApiUrl.isLoopback(uri);
    }

    @Override
    public String toString() {
        return "the webhook";
    }
}
