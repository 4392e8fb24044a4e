package dev.confab.internal.frontend;

import dev.confab.gossip.wire.Address;
import dev.confab.http.HttpApi;
import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.local.LocalAddresses;
import dev.confab.internal.text.OptionMessage;
import dev.confab.internal.text.OptionMessage.Name;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The settings of an {@link HttpApi}. Immutable. */
public record ApiOptions(
        Address address,
        ApiOptions.@Nullable TlsFiles tls,
        boolean isInsecure,
        List<TokenFile> tokens,
        @Nullable Path clientsFile,
        ApiOptions.@Nullable Console console,
        List<String> approvals) {
    public static final ApiAccess<Function<HttpApi, ApiOptions>> OF = ApiAccess.to(HttpApi.class);

    /** The API's own certificate. */
    public record TlsFiles(Path certificate, Path key) {}

    /** That the console is served, how people log in (without an issuer they paste a token), and the root of proposals. The browser gets this as JSON. */
    public record Console(
            @Nullable URI issuer,
            @Nullable String clientId,
            @Nullable String scope,
            @Nullable String audience,
            List<String> origins,
            @Nullable String proposals) {}

    /**
     * Throws an {@link IllegalArgumentException} if nobody could get in, or tokens would cross a network in the clear. May look up a host.
     *
     * @param acceptsOtherTokens whether the node accepts JWTs or client tokens, which need no file
     */
    public void check(boolean acceptsOtherTokens) {
        if (tokens.isEmpty() && clientsFile == null && !acceptsOtherTokens) {
            throw OptionMessage.illegalArgument(
                    Name.API,
                    " would let nobody in, since there is no default token; give it ",
                    Name.API_TOKEN,
                    ", or give the node ",
                    Name.TOKENS,
                    " for JWTs or ",
                    Name.TLS_VOTERS,
                    " for the tokens of confab client add");
        }
        if (tls == null && !isInsecure && !LocalAddresses.resolve(address).isLoopbackAddress()) {
            throw OptionMessage.illegalArgument(
                    Name.API,
                    " on " + address + " is beyond loopback, so it needs ",
                    Name.API_TLS,
                    "; or ",
                    Name.API_INSECURE,
                    " if a proxy in front of it has TLS");
        }
    }
}
