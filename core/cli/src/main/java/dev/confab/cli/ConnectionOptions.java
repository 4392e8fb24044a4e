package dev.confab.cli;

import dev.confab.internal.options.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Where the cluster is and how to be let in, as far as the command line says it. */
final class ConnectionOptions {

    private static final Duration TIMEOUT_DEFAULT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT_MIN = Duration.ofMillis(1);
    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

    @Option(
            names = "--config",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "A .properties, .yml or .json file with the options for connecting;%n"
                    + "by default CONFAB_CONFIG or ~/.confab.properties.")
    private @Nullable Path config;

    @Mixin
    private final SettingFlags flags = new SettingFlags(ScopeType.INHERIT)
            .text("cluster", "NAME", "The cluster's name.")
            .text("url", "URL,...", "The HTTP API of nodes. With a token it takes the place of seeds and certificates.")
            .text("url-authority", "PEM", "The authority of its certificate; by default those that Java trusts.")
            .text("seeds", "HOST:PORT,...", "Some nodes of the cluster.")
            .text(
                    "discovery",
                    "NAME:PORT",
                    "In place of seeds: a DNS name with the addresses of the nodes, such as a headless service.")
            .text(
                    "listen",
                    "HOST:PORT",
                    "Where the nodes reach this command; by default the address that leads to the seeds and a free port.")
            .text("advertise", "HOST:PORT", "Where they reach it if that is not where it listens, as behind NAT.")
            .text("tls.certificate", "PEM", "A certificate of the cluster's authority.")
            .text("tls.key", "PEM", "Its private key.")
            .text("tls.authority", "PEM", "The authority's certificate.")
            .text(
                    "tls.voters",
                    "NAME,...",
                    "The names of the voters' certificates; no other node is believed or sent a token.")
            .text(
                    "token-file",
                    "FILE",
                    "Your token, or set CONFAB_TOKEN. A member's writes then need your grants, not the certificate's.")
            .text(
                    "token-command",
                    "COMMAND",
                    "A shell command that prints your token; it is run again when that expires.")
            .text("secret-file", "FILE", "The cluster's secret, if it has one.")
            .toggle("insecure", "Connect to a cluster beyond this machine that uses no TLS.");

    private final Set<Path> keyFiles = new LinkedHashSet<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            scope = ScopeType.INHERIT,
            description = "How long to wait for the cluster: 500ms, 30s, 2m; by default CONFAB_TIMEOUT or 10s.")
    private @Nullable Duration timeout;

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
        return ConnectionSettings.of(flags.said(), environment, config);
    }

    /** Returns {@code --timeout}, else {@code CONFAB_TIMEOUT}, else the default. An invalid variable is reported once, and ignored. */
    synchronized Duration timeout(Map<String, String> environment, Consumer<String> warn) {
        if (timeout == null) {
            String text = environment.getOrDefault("CONFAB_TIMEOUT", "").strip();
            Optional<Duration> found = Durations.find(text)
                    .filter(time -> time.compareTo(TIMEOUT_MIN) >= 0 && time.compareTo(TIMEOUT_MAX) <= 0);
            if (found.isEmpty() && !text.isEmpty()) {
                warn.accept(
                        "CONFAB_TIMEOUT must be a time from 1ms to 1d, such as 30s, but is " + text + "; using 10s");
            }
            timeout = found.orElse(TIMEOUT_DEFAULT);
        }
        return timeout;
    }
}
