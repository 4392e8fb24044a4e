package dev.confab.cli.list;

import dev.confab.cli.PastMoment;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.TextInput;
import dev.confab.cli.WindowsArguments;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.RolloutOptions;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.cli.write.NamespaceWriteCommand;
import dev.confab.format.ConfigFile;
import dev.confab.format.FormatLimits;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.api.message.WriteMessages.PatchBody;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.api.plan.OrderChange;
import dev.confab.internal.format.ForeignContent;
import dev.confab.internal.format.ForeignNotation;
import dev.confab.internal.text.ValueSyntax;
import dev.confab.internal.write.ClientLists;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "put",
        description = "Replaces a list as one change: now or later, permanently or temporarily, or as a rollout.",
        footer = {
            "  confab list put prod/acme/orders hosts a.example b.example --for 30m",
            "  confab list put prod/acme/gateway routes --file gateway.yml --steps 1,50%%"
        })
final class ListPutCommand extends NamespaceWriteCommand {

    @Parameters(index = "1", paramLabel = "NAME", description = "The list's key, such as hosts.")
    private String name = "";

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "ITEM", description = "The items, in order.")
    private List<String> items = List.of();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Take the list of that name from a configuration file.")
    private @Nullable Path file;

    @Option(names = "--empty", description = "Make it a list without items.")
    private boolean isEmpty;

    @Option(names = "--escape", description = "As for put: readers take each $${name} for text.")
    private boolean isEscaping;

    @Option(names = "--for", paramLabel = "TIME", description = "Restore the previous list after that time.")
    private @Nullable Duration expiresAfter;

    @Option(names = "--at", paramLabel = "TIME", description = "Let it take effect at that time.")
    private @Nullable String effectiveAt;

    @Option(names = "--steps", split = ",", paramLabel = "STEP", description = "Start a rollout instead.")
    private @Nullable List<String> steps;

    @Mixin
    private RolloutOptions options = new RolloutOptions();

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Override
    protected void prepare() {
        if (Stream.of(!items.isEmpty(), file != null, isEmpty)
                        .filter(isGiven -> isGiven)
                        .count()
                != 1) {
            throw new IllegalArgumentException("one of items, --file and --empty must be given");
        }
        options.requireStepsIfGiven(steps);
        if (steps != null && (expiresAfter != null || effectiveAt != null)) {
            throw new IllegalArgumentException("a rollout starts now and stays; leave out --steps, or --for and --at");
        } else if (effectiveAt != null && wait.isGiven()) {
            throw new IllegalArgumentException(
                    "--wait cannot wait for a list that takes effect later; leave out --wait or --at");
        }
    }

    @Override
    protected Report run(ClusterClient cluster) {
        sealed.check(cluster, namespace);
        WindowsArguments.warn(program(), items, "--file");
        Map<String, String> values = file == null ? new TreeMap<>(ClientLists.flattened(name, items)) : read(file);
        values.replaceAll((key, value) -> isEscaping ? ValueSyntax.escape(value) : value);
        SealedOption.warnOfSealedTexts(cluster, namespace, values);
        Map<String, @Nullable String> changes =
                new TreeMap<>(cluster.sealIfNeeded(namespace, values, false).checked(false));
        changes.put(ClientLists.whole(name), null);
        Optional<String> time = Optional.ofNullable(effectiveAt)
                .map(typed -> PastMoment.instantOrDate(program(), typed))
                .map(Instant::toString);
        Optional<Map<String, List<String>>> order =
                file == null ? Optional.empty() : prepareOrder(cluster, List.copyOf(values.keySet()));
        if (steps != null) {
            Map<String, CandidatesBody> candidates = Map.of(namespace, new CandidatesBody(changes));
            return startRollout(cluster, options.addTo(request("POST", "rollouts"), candidates, steps));
        }
        List<ChangeBody> body = new ArrayList<>();
        changes.forEach((key, value) -> body.add(ChangeBody.of(namespace, key, value, expiresAfter)));
        ApiRequest write =
                request("POST", "transactions").withBody(new TransactionBody(List.of(), body, false, time, order));
        return write(cluster, write);
    }

    /** Returns the order to send with the write. For a temporary, scheduled or gradual one it stores the places of new keys instead. */
    private Optional<Map<String, List<String>>> prepareOrder(ClusterClient cluster, List<String> keys) {
        if (steps == null && expiresAfter == null && effectiveAt == null) {
            return Optional.of(Map.of(namespace, keys));
        }
        Map<String, String> present = cluster.valuesInOrder(namespace);
        present.keySet().removeIf(key -> !ClientLists.isIn(name, key));
        OrderChange.Kind kind = OrderChange.of(present, keys).kind();
        boolean isSorted = present instanceof SortedMap; // a first order would change how layers are merged
        if (isSorted ? kind != OrderChange.Kind.NONE : kind == OrderChange.Kind.MOVES) {
            program()
                    .warn("the keys of " + name + (isSorted ? " stay sorted" : " keep their order")
                            + "; only list put without --for, --at and --steps stores the file's order");
        }
        if (!isSorted && !present.keySet().containsAll(keys)) {
            var patch = new NamespacePatch(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(OrderChange.withoutMoves(present, keys)),
                    Optional.empty());
            cluster.send(
                    request("PATCH", "namespaces").withBody(new PatchBody(Map.of(namespace, patch))), WriteView.class);
        }
        return Optional.empty();
    }

    private Map<String, String> read(Path from) {
        byte[] bytes = TextInput.bytes(from, program().console().in());
        ForeignContent.fileWarning(from.toString(), bytes).ifPresent(program()::warn);
        Map<String, String> values = new LinkedHashMap<>(
                ConfigFile.parse(from.toString(), bytes, TextInput.format(from, null), FormatLimits.DEFAULTS));
        values.keySet().removeIf(key -> !ClientLists.isIn(name, key));
        if (values.isEmpty()) {
            throw new RefusedException(from + " has no list " + name + "; nothing was written");
        }
        values.forEach((key, value) ->
                ForeignNotation.cipherWarning(from.toString(), key, value).ifPresent(program()::warn));
        return values;
    }
}
