package dev.confab.internal.options;

import dev.confab.ClientOptions;
import dev.confab.ConfabOptions;
import dev.confab.internal.client.ApiUrl;
import dev.confab.internal.client.Authority;
import dev.confab.internal.client.ClientChecks;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the options of a client. An application's file often describes a node too. What would make it a member is refused, and the
 * rest is not read at all, so a laptop needs no certificate of the cluster.
 */
public final class ClientProperties {

    public static final String URL = "client.url";
    static final String TOKEN_FILE = "client.token-file";
    static final String AUTHORITY = "client.authority";
    static final String REPORTS = "client.reports";
    static final String ROLLOUTS = "client.rollouts";

    /** The rows of the table that a client shares with a node. */
    private static final Set<String> SHARED = Set.of(
            "cluster",
            "node",
            "labels",
            "data-directory",
            "bundle",
            "unseal",
            "insecure",
            "live-within",
            "live-start-within",
            "rollout-require-evidence",
            "close-within");

    /** To ignore these would let one shared setting turn all voters into clients. */
    private static final List<String> OF_A_MEMBER =
            List.of("seeds", "discovery", "founders", "backups", "http-api.listen", "status-page");

    private ClientProperties() {}

    /** Returns the client that {@code confab.client.*} describes; empty without a URL. */
    public static Optional<ClientOptions> find(OptionSource source) {
        if (!isSet(source, URL)) {
            return Optional.empty();
        }
        refuseMember(source, URL);
        List<URI> urls = urls(source, URL);
        boolean isInsecure = source.flag("insecure", false);
        urls.forEach(url -> ClientChecks.requireProtected(url, isInsecure, source.spelling("insecure") + "=true"));
        String tokenFile = text(source, TOKEN_FILE)
                .orElseThrow(() ->
                        new IllegalArgumentException(source.spelling(URL) + " needs " + source.spelling(TOKEN_FILE)
                                + ", a file with a token that may read the application's layers"));
        ClientOptions client = of(source, URL, LayerOptions.read(source, source.require("namespace")))
                .tokenFile(source.made(TOKEN_FILE, () -> Path.of(tokenFile)));
        return Optional.of(trusting(source, AUTHORITY, client));
    }

    /** Returns a client of the URLs in that option, still without a token. */
    public static ClientOptions of(OptionSource source, String urlOption, LayerOptions layers) {
        String urls = ApiUrl.join(urls(source, urlOption));
        boolean reports = source.flag(REPORTS, true);
        boolean rollouts = source.flag(ROLLOUTS, false);
        if (rollouts && !reports) {
            throw new IllegalArgumentException(source.spelling(ROLLOUTS) + " needs the client's reports, but "
                    + source.spelling(REPORTS) + " is false; on a laptop, set both to false");
        }
        ClientOptions usual = source.made("namespace", () -> ClientOptions.of(urls, String.join("/", layers.path())))
                .reports(reports);
        ClientOptions client = rollouts ? usual.rollouts() : usual;
        return layers.layers().isEmpty() ? client : client.layers(layers.layers());
    }

    private static List<URI> urls(OptionSource source, String option) {
        return ApiUrl.parseAll(
                source.spelling(option),
                String.join(",", source.findList(option).orElse(List.of())));
    }

    /** Adds the authority that the option names, if any. The file is tried here, so that an error names the option. */
    public static ClientOptions trusting(OptionSource source, String option, ClientOptions client) {
        Optional<Path> file = text(source, option).map(Path::of);
        file.ifPresent(pem -> Authority.trusting(source.spelling(option), pem));
        return file.map(client::authority).orElse(client);
    }

    /** Sets the client, and the options that it shares with a node. */
    public static void read(OptionSource source, ClientOptions client, ConfabOptions.Builder options) {
        options.client(client);
        OptionTable.ALL.stream()
                .filter(option -> SHARED.contains(option.name()))
                .forEach(option -> option.reader().accept(source, options));
    }

    /** Names all such options at once, so that one more start is enough. */
    public static void refuseMember(OptionSource source, String urlOption) {
        List<String> given = ofAMember(source);
        if (!given.isEmpty()) {
            throw new IllegalArgumentException(source.spelling(urlOption)
                    + " asks for a client, which is no member of the cluster and opens no port, so it cannot have "
                    + String.join(", ", given) + ". To start a node, leave out " + source.spelling(urlOption)
                    + ". To start a client, " + emptying(given));
        }
    }

    /** An unset variable in the place of the URL must not give the application an empty cluster of its own. */
    public static void refuseTokenWithoutCluster(OptionSource source) {
        if (text(source, TOKEN_FILE).isPresent() && !hasOthers(source)) {
            throw new IllegalArgumentException(source.spelling(TOKEN_FILE) + " is set, but " + source.spelling(URL)
                    + " is not; set it to the URL of a node's HTTP API");
        }
    }

    /** Whether these options have a URL or a token of a client. */
    public static boolean hasUrlOrToken(OptionSource source) {
        return isSet(source, URL) || text(source, TOKEN_FILE).isPresent();
    }

    /** Whether a node with these options looks for a cluster. Empty values do not count, as unset variables leave them. */
    public static boolean hasOthers(OptionSource source) {
        return isSet(source, "seeds") || isSet(source, "discovery");
    }

    /** Says how an application with these options of a node starts as a client. */
    public static String advice(OptionSource source) {
        List<String> given = ofAMember(source);
        return "To read a cluster from outside, as on a laptop, start as a client: set " + source.spelling(URL)
                + " and " + source.spelling(TOKEN_FILE) + (given.isEmpty() ? "" : ", and " + emptying(given));
    }

    private static String emptying(List<String> given) {
        return "override with empty values: "
                + given.stream().map(name -> name + "=").collect(Collectors.joining(" "));
    }

    private static List<String> ofAMember(OptionSource source) {
        return OF_A_MEMBER.stream()
                .filter(name -> isSet(source, name))
                .map(source::spelling)
                .toList();
    }

    private static boolean isSet(OptionSource source, String name) {
        return source.findList(name).stream().flatMap(List::stream).anyMatch(item -> !item.isBlank());
    }

    private static Optional<String> text(OptionSource source, String name) {
        return source.text(name).filter(text -> !text.isBlank());
    }
}
