package dev.confab.cli.migrate;

import dev.confab.cli.RefusedException;
import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.format.ParsedFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Asks a Spring Cloud Config server. It follows no redirect, which could take the credentials elsewhere. Immutable. */
record ConfigServer(String url, Map<String, String> headers, Optional<SSLSocketFactory> tls, Duration timeout) {

    /** The name for which the server reads only its shared files. */
    static final String SHARED_APPLICATION = "application";

    /** The path in a source's name, as in {@code https://git/config.git/orders/application.yml (document #1)}; no part of a login. */
    private static final Pattern FILE =
            Pattern.compile("(?<![^:@\\[])[^:@\\[]+?\\.(ya?ml|properties)(?=[]']| \\(document|$)");

    Answer ask(String application, List<String> profiles, @Nullable String label) {
        String address = address(application, profiles, label);
        try {
            HttpURLConnection connection = connect(address, "application/json");
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) { // its text can quote a line of a file
                connection.disconnect();
                throw new RefusedException(address + " answered with status " + status + "; " + advice(status));
            }
            try (InputStream in = connection.getInputStream()) {
                return Answer.read(address, in);
            }
        } catch (SSLException e) {
            throw new RefusedException("TLS with " + url + " failed: " + e.getMessage()
                    + "; for a private authority, give --from-authority");
        } catch (IOException e) {
            throw unavailable(address, e);
        }
    }

    /** Empty if the server refuses, as one with a repository for each application does. */
    Optional<Answer> askIfServed(String name, List<String> profiles, @Nullable String label) {
        try {
            return Optional.of(ask(name, profiles, label));
        } catch (RefusedException e) {
            return Optional.empty();
        }
    }

    /**
     * The entries of each file that the source may be, fetched one by one. Its name does not say where the server's search path ends. For
     * {@code orders.yml} the server gives {@code orders-prod.yml}, unless the first profile is {@code default}.
     */
    Stream<List<Map.Entry<String, String>>> files(
            Answer answer, Answer.Source source, List<String> profiles, @Nullable String label) {
        Matcher file = FILE.matcher(source.name());
        List<String> parts = file.find() ? List.of(file.group().split("[/\\\\]+")) : List.of();
        List<String> asked = Stream.concat(Stream.of(OldClient.DEFAULT_PROFILE), profiles.stream())
                .toList();
        String name = String.join(",", answer.names());
        List<String> addresses = new ArrayList<>();
        String path = "";
        for (int i = parts.size() - 1; i >= 0 && !parts.get(i).isEmpty(); i--) {
            path = "/" + encoded(parts.get(i)) + path;
            for (String one : label == null ? List.of("") : Answer.split(label)) {
                addresses.add(address(name, asked, label == null ? null : one)
                        + path
                        + (label == null ? "?useDefaultLabel" : ""));
            }
        }
        return addresses.stream().map(address -> stored(address, file.group(1).equals("properties")));
    }

    /** Empty if the file is refused or unreadable. Asks for bytes, since with {@code plainTextEncrypt} the server decrypts a text. */
    private List<Map.Entry<String, String>> stored(String address, boolean isProperties) {
        try {
            HttpURLConnection connection = connect(address, "application/octet-stream");
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                connection.disconnect();
                return List.of();
            }
            try (InputStream in = connection.getInputStream()) {
                byte[] bytes = in.readNBytes(Answer.BYTES_MAX);
                String text = isProperties ? latin1(bytes) : new String(bytes, StandardCharsets.UTF_8);
                ConfigFormat format = isProperties ? ConfigFormat.PROPERTIES : ConfigFormat.YAML;
                return ParsedFile.readLeniently(address, text, format, warning -> {})
                        .allEntries();
            }
        } catch (ConfigFormatException e) {
            return List.of();
        } catch (IOException e) {
            throw unavailable(address, e);
        }
    }

    /** As Spring Boot decodes properties. UTF-8 then has control characters, which the parser takes only as escapes. */
    private static String latin1(byte[] bytes) {
        return Pattern.compile("[\\x80-\\xa0]")
                .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                .replaceAll(one -> "\\\\u00" + Integer.toHexString(one.group().charAt(0)));
    }

    private String address(String application, List<String> profiles, @Nullable String label) {
        return url + "/" + encoded(application) + "/"
                + profiles.stream().map(ConfigServer::encoded).collect(Collectors.joining(","))
                + (label == null ? "" : "/" + encoded(label));
    }

    private static Problem unavailable(String address, IOException cause) {
        return new Problem(
                Problem.Type.UNAVAILABLE,
                address + " did not answer (" + cause + "); check the address, or raise --timeout");
    }

    private HttpURLConnection connect(String address, String accepted) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(address).toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            tls.ifPresent(secure::setSSLSocketFactory);
        }
        int millis = (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", accepted);
        headers.forEach(connection::setRequestProperty);
        return connection;
    }

    private static String advice(int status) {
        return switch (status) {
            case 401, 403 -> "check --from-user and --from-password-file, or --from-token-file";
            case 404 -> "check --label, and that the address is the one that the applications use";
            case 301, 302, 303, 307, 308 ->
                "redirects are not followed, so give the final address, and a login if it needs one";
            default -> "the server's log has the cause";
        };
    }

    /** The server reads {@code (_)} as a slash. */
    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "(_)");
    }

    @Override
    public String toString() {
        return url;
    }
}
