package dev.confab.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.cli.ConnectionSettings;
import dev.confab.cli.ListenAddress;
import dev.confab.cli.TemporaryDirectory;
import dev.confab.format.ConfigFile;
import dev.confab.internal.options.ApiProperties;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A random token for one run of {@code confab node --console}, in a file that only this user can read. */
record TrialToken(TemporaryDirectory directory, String fragment) implements AutoCloseable {

    /** Returns null unless the API is on loopback, and has neither token files nor issuers. */
    static @Nullable TrialToken ifNeeded(ConnectionSettings settings, Consumer<String> warnings) {
        String address = settings.require(ApiProperties.PREFIX + "listen");
        if (!ListenAddress.isLoopback(address)
                || !settings.firstGiven(
                                ApiProperties.PREFIX + "tokens",
                                ApiProperties.PREFIX + "clients-file",
                                "tokens.issuer",
                                "tokens[0].issuer")
                        .isEmpty()) {
            return null;
        }
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        String token = HexFormat.of().formatHex(random);
        TemporaryDirectory directory =
                TemporaryDirectory.create(settings.environment().get("TMPDIR"), warnings);
        ConfigFile.replace(directory.path().resolve("token"), token.getBytes(UTF_8));
        return new TrialToken(directory, "#token=" + token);
    }

    /** The option that lets it in. */
    Map<String, String> said() {
        return Map.of(
                ApiProperties.PREFIX + "tokens", "console=" + directory.path().resolve("token") + ",SCHEMA,*");
    }

    @Override
    public void close() {
        directory.close();
    }
}
