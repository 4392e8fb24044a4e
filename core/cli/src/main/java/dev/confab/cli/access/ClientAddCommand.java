package dev.confab.cli.access;

import dev.confab.access.ExactRead;
import dev.confab.cli.DurationConverter;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.ClientTokenMessages.NewClientToken;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "add",
        description = "Prints a new token that reads an application's layers. It is shown only this once.",
        footer = "  confab client add prod/acme/orders > orders.token")
final class ClientAddCommand extends PermissionCommand {

    @Parameters(paramLabel = "NAMESPACE", description = "The application's namespace, on which you need ADMIN.")
    private String namespace = "";

    @Option(
            names = "--layer",
            paramLabel = "NAMESPACE",
            description = "A layer that the application adds in confab.layers; may be repeated.")
    private List<String> layers = List.of();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Expire after this time, such as 90d.")
    private @Nullable Duration life;

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    protected Report run(ClusterClient cluster) {
        ApiRequest request = ApiRequest.inNamespace("POST", "client-tokens", namespace)
                .withEach("layer", layers)
                .with("for", life);
        NewClientToken added = cluster.send(writeOptions.addTo(request), NewClientToken.class);
        Stream<String> notes = Stream.of(
                        added.granted().stream().map(read -> "granted " + read),
                        Stream.of("added the token " + added.id() + " for " + namespace + "; it cannot be shown again"),
                        added.expires().stream().map(end -> "it expires at " + end))
                .flatMap(lines -> lines);
        return Report.done(added.token() + "\n", Json.object("token", added.token(), "id", added.id()))
                .with(
                        Escapes.lines(notes),
                        Json.object(
                                "revision",
                                added.write().revision(),
                                "granted",
                                added.granted(),
                                "missing",
                                added.missing(),
                                "expires",
                                added.expires()))
                .withWarnings(
                        added.missing().stream().map(ClientAddCommand::advice).toList())
                .withNoticesOf(added.write());
    }

    private static String advice(ExactRead missing) {
        return "a client with the layer " + missing.namespace() + " does not start until an administrator there runs: "
                + ShellLine.of(
                        "confab access grant", "--exact", List.of(missing.principal(), missing.namespace(), "READ"));
    }
}
