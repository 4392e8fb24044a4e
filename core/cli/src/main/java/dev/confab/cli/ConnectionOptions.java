package dev.confab.cli;

import dev.confab.internal.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Where the cluster is and how to be let in, as far as the command line says it. */
final class ConnectionOptions {

    @Option(
            names = "--config",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "A .properties, .yml or .json file with the options below;%n"
                    + "by default CONFAB_CONFIG or ~/.confab.properties.")
    private @Nullable Path config;

    @Option(names = "--cluster", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "The cluster's name.")
    private @Nullable String cluster;

    @Option(
            names = "--url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "A node's HTTP API. With a token it takes the place of seeds and certificates.")
    private @Nullable String url;

    @Option(
            names = "--url-authority",
            paramLabel = "PEM",
            scope = ScopeType.INHERIT,
            description = "The authority of its certificate; by default those that Java trusts.")
    private @Nullable String urlAuthority;

    @Option(
            names = "--seeds",
            paramLabel = "HOST:PORT,...",
            scope = ScopeType.INHERIT,
            description = "Some nodes of the cluster.")
    private @Nullable String seeds;

    @Option(
            names = "--discovery",
            paramLabel = "NAME:PORT",
            scope = ScopeType.INHERIT,
            description = "In place of seeds: a DNS name with the addresses of the nodes, such as a headless service.")
    private @Nullable String discovery;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            scope = ScopeType.INHERIT,
            description =
                    "Where the nodes reach this command; by default the address that leads to the seeds and a free port.")
    private @Nullable String listen;

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            scope = ScopeType.INHERIT,
            description = "Where they reach it if that is not where it listens, as behind NAT.")
    private @Nullable String advertise;

    @Option(
            names = "--tls-certificate",
            paramLabel = "PEM",
            scope = ScopeType.INHERIT,
            description = "A certificate of the cluster's authority.")
    private @Nullable String tlsCertificate;

    @Option(names = "--tls-key", paramLabel = "PEM", scope = ScopeType.INHERIT, description = "Its private key.")
    private @Nullable String tlsKey;

    @Option(
            names = "--tls-authority",
            paramLabel = "PEM",
            scope = ScopeType.INHERIT,
            description = "The authority's certificate.")
    private @Nullable String tlsAuthority;

    @Option(
            names = "--tls-voters",
            paramLabel = "NAME,...",
            scope = ScopeType.INHERIT,
            description = "The names of the voters' certificates; no other node is believed or sent a token.")
    private @Nullable String tlsVoters;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "Your token, or set CONFAB_TOKEN. A member's writes then need your grants, not the certificate's.")
    private @Nullable String tokenFile;

    @Option(
            names = "--token-command",
            paramLabel = "COMMAND",
            scope = ScopeType.INHERIT,
            description = "A shell command that prints your token; it is run again when that expires.")
    private @Nullable String tokenCommand;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The cluster's secret, if it has one.")
    private @Nullable String secretFile;

    private final Set<Path> keyFiles = new LinkedHashSet<>();

    @Option(
            names = "--insecure",
            scope = ScopeType.INHERIT,
            description = "Connect to a cluster beyond this machine that uses no TLS.")
    private boolean isInsecure;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            scope = ScopeType.INHERIT,
            converter = DurationConverter.class,
            description = "How long to wait for the cluster: 500ms, 30s, 2m; 10s by default.")
    private Duration timeout = Duration.ofSeconds(10);

    /** A method, because the parser starts a field's list anew after the name of a command. */
    @Option(
            names = "--key-file",
            paramLabel = "PEM",
            scope = ScopeType.INHERIT,
            description = "A private key that decrypts sealed values; may be repeated.")
    void addKeyFiles(@Nullable List<Path> files) {
        if (files != null) {
            keyFiles.addAll(files);
        }
    }

    /** Those of the command line, else those that the environment or the file lists with commas. */
    List<Path> keyFiles(ConnectionSettings settings) {
        return !keyFiles.isEmpty()
                ? List.copyOf(keyFiles)
                : settings.findAll("key-file").stream().map(Path::of).toList();
    }

    /** All of it, completed by the environment and a file. */
    ConnectionSettings settings(Map<String, String> environment) {
        Map<String, Object> said = Json.object()
                .with("cluster", cluster)
                .with("url", url)
                .with("url-authority", urlAuthority)
                .with("token-command", tokenCommand)
                .with("seeds", seeds)
                .with("discovery", discovery)
                .with("listen", listen)
                .with("advertise", advertise)
                .with("tls.certificate", tlsCertificate)
                .with("tls.key", tlsKey)
                .with("tls.authority", tlsAuthority)
                .with("tls.voters", tlsVoters)
                .with("token-file", tokenFile)
                .with("secret-file", secretFile)
                .with("insecure", isInsecure ? true : null);
        return ConnectionSettings.of(said, environment, config);
    }

    Duration timeout() {
        return timeout;
    }
}
