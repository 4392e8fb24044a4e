package dev.confab.cli.notify;

import dev.confab.cli.ExitCode;
import dev.confab.cli.ProgramCommand;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.node.NodeRunner;
import dev.confab.internal.proxy.ProxySettings;
import dev.confab.internal.state.seal.Prefixes;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code confab notify}, which runs until it is stopped. */
@Command(
        description = {
            "Posts changes, proposals, paused and ended rollouts, and dropped schedules to a webhook.",
            "Needs --url, and an access token that may read the prefix. Sends no values, and runs until it is stopped."
        },
        footer = {
            "  confab notify prod/acme --to-file acme.webhook --format chat",
            "",
            "Each event arrives at least once, and in order. --timeout also limits the wait for the webhook's answer."
        })
public final class NotifyCommand extends ProgramCommand {

    private static final String PROPOSALS_DEFAULT = "proposals";

    @Parameters(index = "0", paramLabel = "PREFIX", description = "This namespace and all below it, such as prod/acme.")
    private String prefix = "";

    @Option(
            names = "--to-file",
            required = true,
            paramLabel = "FILE",
            description = "A file with the webhook's URL, which is a secret.")
    private String urlFile = "";

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "json, the default, or chat for a line of text in Slack's format.")
    private Format format = Format.JSON;

    @Option(
            names = "--position-file",
            paramLabel = "FILE",
            description = "Records the last delivered revision; by default the name of --to-file with .position added.")
    private @Nullable Path positionFile;

    @Option(
            names = "--proposals",
            paramLabel = "ROOT",
            description = "The value of confab.http-api.proposals; proposals by default.")
    private @Nullable String proposalsRoot;

    @Override
    public Integer call() {
        Scope scope = new Scope(
                Prefixes.require(prefix),
                Prefixes.require(Objects.requireNonNullElse(proposalsRoot, PROPOSALS_DEFAULT)),
                proposalsRoot != null);
        Optional<String> url = program().settings().url();
        if (url.isEmpty()) {
            throw new IllegalArgumentException(
                    "confab notify reads through the HTTP API: give --url or CONFAB_URL, and a token");
        }
        Delivery delivery = new Delivery(webhook(), format, program()::warn, Sleeper.REAL);
        return NodeRunner.untilSignal(ExitCode.DONE, () -> {
            try (PositionFile positions =
                    PositionFile.lock(positionFile != null ? positionFile : Path.of(urlFile + ".position"))) {
                ClusterClient cluster = program().use(url, false, false, Function.identity());
                new Notifier(cluster, scope, positions, delivery).run();
                return ExitCode.DONE;
            }
        });
    }

    private Webhook webhook() {
        boolean isInsecure =
                program().settings().find("insecure").filter("true"::equals).isPresent();
        return new Webhook(
                WebhookUrl.in(urlFile, isInsecure),
                new ProxySettings(program().settings().environment(), System.getProperties()),
                program().timeout());
    }
}
