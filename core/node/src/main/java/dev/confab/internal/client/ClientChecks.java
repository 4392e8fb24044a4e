package dev.confab.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.access.Credential;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.text.OptionMessage;
import dev.confab.internal.text.OptionMessage.Name;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Checks the options of a client. Each method throws an {@link IllegalArgumentException} that says what to do. */
public final class ClientChecks {

    private static final Pattern URL =
            Pattern.compile("(?i)https?://(\\[[\\w:.]+]|[a-z0-9._-]+)(:\\d{1,5})?(/[\\w.~%/:-]*)?");

    /** By the name alone: a resolver may not answer in an outage, and may answer differently later. */
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)http://(localhost|127(\\.\\d{1,3}){3}|\\[::1])([:/].*)?");

    private static final int PORT_MAX = 65_535;

    private ClientChecks() {}

    /** Returns the URL without {@code /v1} and without a slash at the end. */
    public static URI url(String text) {
        if (!URL.matcher(text.strip()).matches()) { // it may have a password, so it is not quoted
            throw new IllegalArgumentException(
                    "the URL of a client must be like https://config.acme.example, without a user or a query");
        }
        URI url = URI.create(text.strip().replaceFirst("(/v1)?/*$", ""));
        if (url.getPort() > PORT_MAX) {
            throw new IllegalArgumentException("the port of " + url + " must be at most " + PORT_MAX);
        }
        return url;
    }

    /** Returns a credential that reads the file each time. */
    public static Credential tokenIn(Path file) {
        return Credential.jwt(() -> {
            try (InputStream in = Files.newInputStream(file)) {
                return new String(in.readNBytes(2 * Credential.TOKEN_CHARS_MAX), UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException("the token file " + file + " must be readable (" + e + ")", e);
            }
        });
    }

    public static IllegalArgumentException noToken() {
        return OptionMessage.illegalArgument("a client needs a token; give it one with ", Name.CLIENT_TOKEN);
    }

    /**
     * Refuses what makes a node a member. To ignore it would let one shared setting turn all voters into clients.
     *
     * @param servesHttp whether it is to have a status page or the HTTP API
     */
    public static void check(NodeOptions options, ClientSettings client, boolean servesHttp) {
        refuse(!options.seeds().isEmpty(), Name.SEEDS);
        refuse(options.discovery() != null, Name.DISCOVERY);
        refuse(options.founders() > 0, Name.FOUNDERS);
        refuse(options.backups() != null, "backups");
        refuse(servesHttp, "a status page or the HTTP API");
        requireProtected(client.url(), options.protection().isInsecure(), Name.INSECURE);
    }

    /** @param insecureOption how the user allows plain HTTP: a text or a {@link Name} */
    public static void requireProtected(URI url, boolean isInsecure, Object insecureOption) {
        boolean isPlain = url.getScheme().equalsIgnoreCase("http");
        if (isPlain && !isInsecure && !LOOPBACK.matcher(url.toString()).matches()) {
            throw OptionMessage.illegalArgument(
                    url + " is beyond this machine, so token and values need https://; or say ",
                    insecureOption,
                    " if the network is trusted");
        }
    }

    private static void refuse(boolean isSet, Object option) {
        if (isSet) {
            throw OptionMessage.illegalArgument(
                    "a client is no member of the cluster and opens no port, so it cannot have ",
                    option,
                    "; leave out that, or ",
                    Name.CLIENT);
        }
    }
}
