package dev.confab.cli.flag;

import dev.confab.cli.Report;
import dev.confab.cli.WarningFilter;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.read.LayerChoice;
import dev.confab.cli.write.NamespaceWriteCommand;
import dev.confab.cli.write.Written;
import dev.confab.internal.api.message.FlagMessages.SwitchPlan;
import dev.confab.internal.api.message.FlagMessages.SwitchState;
import dev.confab.internal.api.message.FlagMessages.SwitchWrite;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.ConditionBody;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.findings.Force;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Asks the node what switching a flag writes, and writes that unless the flag has changed meanwhile. Used once. */
abstract class FlagSwitchCommand extends NamespaceWriteCommand {

    @Parameters(index = "1", paramLabel = "NAME", description = "Such as new-login, in any spelling.")
    protected String name = "";

    @Mixin
    private LayersOption layers = new LayersOption();

    final SwitchPlan plan(ClusterClient cluster, SwitchState to) {
        if (to == SwitchState.OFF) {
            writeOptions.mark(OffFlags.REASON_MARK);
        }
        LayerChoice choice = layers.choose(cluster, namespace);
        cluster.sync();
        ApiRequest request = ApiRequest.inNamespace("GET", "flag-switches", namespace)
                .withEach("layer", choice.parameters())
                .withText("name", name)
                .with("to", to.name().toLowerCase(Locale.ROOT));
        return cluster.send(request, SwitchPlan.class);
    }

    /** A text that is stored already is sent too, since that aborts a rollout of the flag. */
    final Written commit(ClusterClient cluster, SwitchWrite write, @Nullable Duration expiresAfter) {
        String key = write.key();
        cluster.waive(Force.ALL, false); // for sealed texts; the node recognizes any other switch
        List<ChangeBody> changes = new ArrayList<>();
        cluster.sealIfNeeded(namespace, Map.of(key, write.text()), false)
                .checked(false)
                .forEach((same, text) ->
                        changes.add(ChangeBody.of(namespace, key, text, write.stored() ? null : expiresAfter)));
        write.removes().forEach(other -> changes.add(ChangeBody.of(namespace, other, null, null)));
        TransactionBody body = new TransactionBody(
                List.of(ConditionBody.ofVersion(namespace, key, write.version())),
                changes,
                write.stored(),
                Optional.empty(),
                Optional.empty());
        WarningFilter expected = new WarningFilter(Set.copyOf(write.expectedWarnings()));
        return expected.apply(cluster.write(request("POST", "transactions").withBody(body), List.of(namespace)));
    }

    static Report describe(Written written, SwitchPlan plan) {
        SwitchWrite write = plan.write();
        Stream<String> removals = write.removes().stream().map(key -> "this removes the second spelling " + key);
        return written.report()
                .with(Escapes.lines(write.remark().stream()), Json.object("remark", write.remark()))
                .withWarnings(Stream.concat(removals, plan.warnings().stream()).toList());
    }
}
