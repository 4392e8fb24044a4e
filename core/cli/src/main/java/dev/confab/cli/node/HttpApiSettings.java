package dev.confab.cli.node;

import dev.confab.cli.ConnectionSettings;
import dev.confab.internal.json.Json;
import dev.confab.internal.options.ApiProperties;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code confab node} for the HTTP API; {@link ApiProperties} reads them. */
final class HttpApiSettings {
    private static final String PREFIX = ApiProperties.PREFIX;

    @Option(names = "--http-api", paramLabel = "HOST:PORT", description = "Serve the HTTP API.")
    private @Nullable String address;

    @Option(
            names = "--http-api-token",
            paramLabel = "NAME=FILE,RIGHT,PREFIX",
            description = "Accept the tokens of that file, such as ci=ci.token,WRITE,prod,staging; may be repeated.")
    private List<String> tokens = List.of();

    @Option(names = "--http-api-certificate", paramLabel = "PEM", description = "The API's own certificate.")
    private @Nullable String certificate;

    @Option(names = "--http-api-key", paramLabel = "PEM", description = "Its private key.")
    private @Nullable String key;

    @Option(names = "--http-api-insecure", description = "Serve it beyond loopback without TLS, as behind a proxy.")
    private boolean isInsecure;

    /** What the command line says, for {@link ConnectionSettings#with}. */
    Map<String, Object> said() {
        return Json.object()
                .with(PREFIX + "listen", address)
                .with(PREFIX + "certificate", certificate)
                .with(PREFIX + "key", key)
                .with(PREFIX + "insecure", isInsecure ? true : null)
                .with(PREFIX + "tokens", tokens.isEmpty() ? null : String.join(",", tokens));
    }
}
