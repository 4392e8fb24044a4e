package dev.confab.cli.node;

import dev.confab.Confab;
import dev.confab.Status;
import dev.confab.cli.ConnectionSettings;
import dev.confab.cli.ExitCode;
import dev.confab.cli.ProgramCommand;
import dev.confab.cli.Report;
import dev.confab.internal.json.Json;
import dev.confab.internal.options.ApiProperties;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        description = "Runs a node without an application, until SIGTERM or Ctrl-C.",
        footer = {
            "",
            "Examples:",
            "  confab node",
            "  confab node --config confab.yml --discovery shop-confab:7600 --founders 3 --data-directory /var/lib/confab",
            "",
            "Without options it is a cluster of one at " + NodeSettings.ALONE + " that keeps nothing on disk.",
            "The environment and the options file take these and more, by the names that a Spring Boot application",
            "has: CONFAB_FOUNDERS, confab.listen, confab.labels.zone, confab.tokens.issuer, confab.voter-patience, ..."
        })
public final class NodeCommand extends ProgramCommand {

    private static final String CONSOLE = "127.0.0.1:7602";
    private static final String API = ApiProperties.PREFIX;

    @Option(names = "--node", paramLabel = "NAME", description = "Its name; with --founders the host name by default.")
    private @Nullable String node;

    @Option(names = "--data-directory", paramLabel = "DIRECTORY", description = "Its own directory; needed to vote.")
    private @Nullable String dataDirectory;

    @Option(
            names = "--founders",
            paramLabel = "COUNT",
            description = "How many of the nodes that --discovery finds found the cluster.")
    private @Nullable String founders;

    @Option(names = "--voters", paramLabel = "COUNT", description = "How many voters there should be: 3, 5 or 7.")
    private @Nullable String voters;

    @Option(names = "--single", description = "Be a cluster of one, also beyond loopback.")
    private boolean isSingle;

    @Option(
            names = "--backups",
            paramLabel = "LOCATION",
            description = "A directory that all voters share, or s3://BUCKET/PREFIX.")
    private @Nullable String backups;

    @Option(
            names = "--close-within",
            paramLabel = "TIME",
            description = "How long it may hand over; 5s, or 20s with --founders.")
    private @Nullable String closeWithin;

    @Option(names = "--status-page", paramLabel = "HOST:PORT", description = "Serve the status page and the probes.")
    private @Nullable String statusPage;

    @Option(
            names = "--console",
            description = "Serve the console, by default at " + CONSOLE
                    + ". On loopback without tokens, print a link that logs in.")
    private boolean hasConsole;

    @Mixin
    private HttpApiSettings httpApi = new HttpApiSettings();

    @Option(names = "--label", paramLabel = "NAME=VALUE", description = "Such as zone=eu-1a; may be repeated.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(names = "--tokens-issuer", paramLabel = "ISS", description = "Accept the tokens of this issuer.")
    private @Nullable String tokensIssuer;

    @Option(names = "--tokens-audience", paramLabel = "AUD", description = "The audience that they must have.")
    private @Nullable String tokensAudience;

    @Option(names = "--tokens-keys", paramLabel = "URL|FILE", description = "The issuer's public keys.")
    private @Nullable String tokensKeys;

    @Override
    public Integer call() {
        return NodeRunner.untilSignal(ExitCode.DONE, () -> {
            ConnectionSettings given = given();
            try (TrialToken token = hasConsole ? TrialToken.ifNeeded(given, program()::warn) : null) {
                NodeSettings settings = new NodeSettings(token == null ? given : given.with(token.said()), labels);
                settings.ignored().forEach(key -> program().warn("confab node does not use " + key));
                Optional<String> console = consoleLink(given, token);
                try (Confab confab = Confab.start(settings.options())) {
                    return NodeRunner.serve(
                            confab, program(), status -> program().print(ready(status, settings, console)));
                }
            }
        });
    }

    public NodeSettings settings() {
        return new NodeSettings(given(), labels);
    }

    private ConnectionSettings given() {
        ConnectionSettings given = program().settings().with(said()).with(httpApi.said());
        return hasConsole
                ? given.with(Map.of(
                        API + "console",
                        true,
                        API + "listen",
                        given.find(API + "listen").orElse(CONSOLE)))
                : given;
    }

    private Optional<String> consoleLink(ConnectionSettings given, @Nullable TrialToken token) {
        String scheme = given.find(API + "certificate").isPresent() ? "https://" : "http://";
        return given.find(API + "listen")
                .filter(any -> hasConsole)
                .map(address -> scheme + address + "/console/" + (token == null ? "" : token.fragment()));
    }

    private Map<String, Object> said() {
        return Json.object()
                .with("node", node)
                .with("data-directory", dataDirectory)
                .with("founders", founders)
                .with("voters", voters)
                .with("single", isSingle ? true : null)
                .with("backups", backups)
                .with("close-within", closeWithin)
                .with("status-page", statusPage)
                .with("tokens.issuer", tokensIssuer)
                .with("tokens.audience", tokensAudience)
                .with("tokens.keys", tokensKeys);
    }

    private static Report ready(Status status, NodeSettings settings, Optional<String> console) {
        return Report.done(
                status.node() + " is ready at " + status.address() + "\n"
                        + console.map(link -> "Open the console: " + link + "\n")
                                .orElse("") + settings.whatToTry(status.address()),
                Json.object("node", status.node(), "address", status.address(), "console", console));
    }
}
