package dev.confab.http;

import dev.confab.access.Right;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.frontend.ApiOptions;
import dev.confab.internal.frontend.TokenFile;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.text.Escapes;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a node serves the HTTP API, and who is let in. Every request needs a bearer token: one of the {@linkplain #token files} named here,
 * one of {@code confab client add} if the voters are named, or, while grants are enforced, a JWT of the node's
 * {@linkplain dev.confab.ConfabOptions.Builder#tokens issuers}. Immutable.
 *
 * <pre>{@code
 * options.httpApi(HttpApi.on("0.0.0.0:7602").tls(certificate, key).token("ci", tokenFile, Right.WRITE, "prod/acme"));
 * }</pre>
 */
public final class HttpApi {
    static {
        ApiOptions.OF.register(api -> api.options);
    }

    private final ApiOptions options;

    private HttpApi(ApiOptions options) {
        this.options = options;
    }

    /** Returns an API that listens on that {@code host:port}. Beyond loopback it needs {@link #tls} or {@link #insecure}. */
    public static HttpApi on(String address) {
        return new HttpApi(new ApiOptions(Address.parse(address), null, false, List.of(), null, null, List.of()));
    }

    /**
     * Returns this with TLS 1.2 and 1.3. Renewed files are used without a restart.
     *
     * @param certificate PEM, with the intermediate certificates; it must name the host that clients use
     * @param key PEM, without a password
     */
    public HttpApi tls(Path certificate, Path key) {
        ApiOptions.TlsFiles files = new ApiOptions.TlsFiles(
                Objects.requireNonNull(certificate, "certificate"), Objects.requireNonNull(key, "key"));
        return new HttpApi(new ApiOptions(
                options.address(),
                files,
                options.isInsecure(),
                options.tokens(),
                options.clientsFile(),
                options.console(),
                options.approvals()));
    }

    /** Returns this, allowed to listen beyond loopback without TLS, as behind a proxy that has it. Tokens and values then travel in the clear. */
    public HttpApi insecure() {
        return new HttpApi(new ApiOptions(
                options.address(),
                options.tls(),
                true,
                options.tokens(),
                options.clientsFile(),
                options.console(),
                options.approvals()));
    }

    /**
     * Returns this, also accepting the tokens in that file. While grants are enforced, they allow only what the node's certificate may do too.
     * Call it again with the same name and file to give another right elsewhere.
     *
     * @param name the author in the history: 1 to 64 characters of {@code A-Z a-z 0-9 . _ @ -}
     * @param file has one random token of at least 32 characters on each line, as {@code openssl rand -hex 32} prints it. A change counts
     *     within a second
     * @param right {@link Right#READ}, {@link Right#WRITE} or {@link Right#SCHEMA}
     * @param prefixes the namespaces in and below which it has that right, or {@link dev.confab.access.Grant#EVERYTHING}
     * @throws IllegalArgumentException if an argument is not as described, or the file has another name already
     */
    public HttpApi token(String name, Path file, Right right, String... prefixes) {
        return with(new TokenFile(name, file, right, List.of(prefixes)));
    }

    /**
     * As {@link #token}, for one application, such as a {@linkplain dev.confab.ClientOptions client}. The tokens may read that namespace,
     * its parents, {@code global} and the added layers, and nothing below any of them.
     *
     * @param namespace the application's, such as {@code prod/orders}
     * @param addedLayers in any order; they bring no parents
     * @throws IllegalArgumentException if an argument is not as described, or the file has another name already
     */
    public HttpApi layersToken(String name, Path file, String namespace, String... addedLayers) {
        return with(TokenFile.ofLayers(name, file, namespace, List.of(addedLayers)));
    }

    /**
     * Returns this, also accepting the {@linkplain #layersToken tokens of the applications} that the file lists. The node rereads it each
     * second, so adding a line admits an application, and removing it revokes its tokens. A wrong line is skipped, and noted in the log
     * and in {@code confab status}.
     *
     * @param file has {@code NAME=FILE,LAYERS,NAMESPACE} on each line, perhaps followed by added layers. A relative {@code FILE} is
     *     resolved against this file's directory
     */
    public HttpApi clientsFile(Path file) {
        Objects.requireNonNull(file, "file");
        return new HttpApi(new ApiOptions(
                options.address(),
                options.tls(),
                options.isInsecure(),
                options.tokens(),
                file,
                options.console(),
                options.approvals()));
    }

    private HttpApi with(TokenFile token) {
        if (options.tokens().stream()
                .anyMatch(other ->
                        other.name().equals(token.name()) != other.file().equals(token.file()))) {
            throw new IllegalArgumentException("the name " + token.name() + " or the file " + token.file()
                    + " is already used by another token; give each token a name and a file of its own");
        }
        List<TokenFile> tokens =
                Stream.concat(options.tokens().stream(), Stream.of(token)).toList();
        return new HttpApi(new ApiOptions(
                options.address(),
                options.tls(),
                options.isInsecure(),
                tokens,
                options.clientsFile(),
                options.console(),
                options.approvals()));
    }

    /** Returns a copy that also serves the console at {@code /console/}. People log in by pasting a token. */
    public HttpApi console() {
        return with(new ApiOptions.Console(null, null, null, null, List.of(), proposalsRoot()));
    }

    /**
     * As {@link #console()}, with a login by OpenID Connect.
     *
     * @param issuer the HTTPS address of one of the node's issuers
     * @param clientId of a public client there, whose redirect URI is the console's address
     * @param scope with which the access token is a JWT for Confab's audience, such as {@code openid}
     */
    public HttpApi console(String issuer, String clientId, String scope) {
        URI address = URI.create(issuer);
        if (!"https".equals(address.getScheme())
                || address.getHost() == null
                || address.getUserInfo() != null
                || clientId.isBlank()) {
            throw new IllegalArgumentException(
                    "the console's login needs an issuer such as https://login.example, and a client id");
        }
        return with(new ApiOptions.Console(
                address, clientId, Objects.requireNonNull(scope, "scope"), null, List.of(), proposalsRoot()));
    }

    /** Returns a copy whose {@linkplain #console(String, String, String) login} sends the parameter {@code audience}, without which Auth0 issues no JWT. */
    public HttpApi loginAudience(String audience) {
        ApiOptions.Console old = login();
        return with(new ApiOptions.Console(
                old.issuer(),
                old.clientId(),
                old.scope(),
                Objects.requireNonNull(audience, "audience"),
                old.origins(),
                old.proposals()));
    }

    /** Returns a copy whose {@linkplain #console(String, String, String) login} may connect to these origins beside the issuer's, such as that of the token endpoint. */
    public HttpApi loginOrigins(String... origins) {
        for (String origin : origins) {
            if (!origin.matches("https://[A-Za-z0-9-][A-Za-z0-9.-]*(:\\d{1,5})?/?")) {
                throw new IllegalArgumentException(
                        "an origin of the login must be like https://auth.example, without a path or a wildcard, was "
                                + Escapes.json(origin));
            }
        }
        ApiOptions.Console old = login();
        return with(new ApiOptions.Console(
                old.issuer(), old.clientId(), old.scope(), old.audience(), List.of(origins), old.proposals()));
    }

    /**
     * Returns a copy in whose {@linkplain #console() console} people can propose changes for others to approve. Whoever has {@link
     * Right#WRITE} on a namespace still needs nobody's approval there; see {@link #approvals}.
     *
     * @param root a namespace that is used for nothing else, such as {@code proposals}. Proposing for {@code prod/acme} then needs
     *     {@code WRITE} on {@code proposals/prod/acme}
     * @throws IllegalArgumentException if the root is malformed, or the console is not served
     */
    public HttpApi proposals(String root) {
        ApiOptions.Console old = options.console();
        if (old == null) {
            throw new IllegalArgumentException("proposals need the console; call console() before proposals(...)");
        }
        return with(new ApiOptions.Console(
                old.issuer(), old.clientId(), old.scope(), old.audience(), old.origins(), Prefixes.require(root)));
    }

    /**
     * Returns a copy that writes a {@linkplain #proposals proposal} with the node's certificate once a second person approves it, so that
     * no person needs {@link Right#WRITE} on its namespaces. An approver needs {@link Right#SCHEMA} on their proposals.
     *
     * @param prefixes the namespaces in and below which it does so; the node's certificate needs {@code WRITE} there
     * @throws IllegalArgumentException if a prefix is malformed or below the root of proposals, or if those are not turned on
     */
    public HttpApi approvals(String... prefixes) {
        String root = proposalsRoot();
        if (root == null) {
            throw new IllegalArgumentException("approvals need proposals; turn on the console and its proposals first");
        }
        for (String prefix : prefixes) {
            if (Prefixes.covers(root, Prefixes.require(prefix))) {
                throw new IllegalArgumentException("a prefix of approvals must be outside the root " + root + ", was "
                        + prefix + "; name the namespaces that proposals change");
            }
        }
        return new HttpApi(new ApiOptions(
                options.address(),
                options.tls(),
                options.isInsecure(),
                options.tokens(),
                options.clientsFile(),
                options.console(),
                List.of(prefixes)));
    }

    private @Nullable String proposalsRoot() {
        ApiOptions.Console console = options.console();
        return console == null ? null : console.proposals();
    }

    private ApiOptions.Console login() {
        ApiOptions.Console console = options.console();
        if (console == null || console.issuer() == null) {
            throw new IllegalArgumentException(
                    "the console's login needs an issuer and a client id before its audience or origins");
        }
        return console;
    }

    private HttpApi with(ApiOptions.Console console) {
        return new HttpApi(new ApiOptions(
                options.address(),
                options.tls(),
                options.isInsecure(),
                options.tokens(),
                options.clientsFile(),
                console,
                options.approvals()));
    }

    @Override
    public String toString() {
        return "HttpApi[" + options.address() + "]";
    }
}
