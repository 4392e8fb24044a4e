package dev.confab.cli.migrate;

import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands and options that finish a move. Confined to one thread. */
final class NextSteps {

    private final Path directory;
    private final Layout layout;
    private final List<String> sealings = new ArrayList<>();
    private final Map<String, List<String>> options = new LinkedHashMap<>();
    private final List<String> tokens = new ArrayList<>();
    private final Set<String> addedLayers = new TreeSet<>();
    private final Set<String> unsealed = new TreeSet<>();

    NextSteps(Path directory, Layout layout) {
        this.directory = directory;
        this.layout = layout;
    }

    void addSealing(String namespace, Path publicKey) {
        sealings.add(ShellLine.of("confab sealing set", "--yes", List.of(namespace, publicKey.toString())));
    }

    /** @param added the highest first */
    void add(String application, boolean hasSecrets, List<SharedLayer> added) {
        String namespace = layout.namespace(application) + (hasSecrets ? Layout.SECRETS : "");
        List<String> names = added.stream().map(SharedLayer::namespace).toList();
        List<String> sealed = new ArrayList<>(hasSecrets ? List.of(namespace) : List.of());
        added.stream().filter(SharedLayer::isSealed).forEach(layer -> sealed.add(layer.namespace()));

        List<String> own = new ArrayList<>(List.of("confab.namespace=" + namespace));
        if (!names.isEmpty()) {
            own.add("confab.layers=" + String.join(",", layout.layers(namespace, names)));
        }
        for (int at = 0; at < sealed.size(); at++) {
            String entry = sealed.size() == 1 ? "confab.unseal" : "confab.unseal[" + at + "]";
            own.addAll(List.of(entry + ".prefix=" + sealed.get(at), entry + ".keys=PRIVATE_KEY_FILE"));
        }
        own.add("confab.history.on-demand=true");
        options.put(application, own);
        String layers =
                names.stream().map(name -> ShellLine.of("--layer", name)).collect(Collectors.joining(" "));
        tokens.add(
                names.isEmpty()
                        ? ShellLine.of("confab client add", namespace)
                        : ShellLine.of("confab client add", layers, List.of(namespace)));
        addedLayers.addAll(names);
        unsealed.addAll(sealed);
    }

    /** @param advice further lines */
    String text(List<String> advice) {
        List<String> lines = new ArrayList<>(List.of(
                "",
                "Read the files before you commit them. A secret that the old server had in the clear can be missed: move again with --secret KEY.",
                "apply removes the keys that a file lacks. If the cluster has values that this directory did not have,",
                "begin again with confab export --all into an empty directory, and migrate into that.",
                ""));
        lines.addAll(advice);
        lines.addAll(List.of("", "Store the files with these commands:"));
        commands().forEach(command -> lines.add("  " + command));
        lines.addAll(List.of(
                "",
                "Give the applications these options"
                        + (unsealed.isEmpty() ? ":" : ", and org.bouncycastle:bcprov-jdk18on if they unseal:")));
        options.forEach((application, own) -> lines.add("  " + application + ": " + String.join(" ", own)));
        lines.addAll(List.of(
                "", "An application that is to read through a URL needs a token for confab.client.token-file:"));
        tokens.forEach(command -> lines.add("  " + command));
        if (!addedLayers.isEmpty()) {
            lines.addAll(List.of(
                    "", "If the cluster enforces grants, let each application read the shared layers in its list:"));
            addedLayers.forEach(layer -> lines.add(
                    "  " + ShellLine.of("confab access grant", "--exact", List.of("cert:NAME", layer, "READ"))));
        }
        return Escapes.lines(lines.stream());
    }

    Map<String, Object> json() {
        return Json.object("commands", commands(), "options", options);
    }

    private List<String> commands() {
        String plan = ShellLine.of(
                "confab plan",
                ShellLine.of("--in", layout.prefix()) + " --out plan.json",
                List.of(directory.toString()));
        return Stream.concat(sealings.stream(), Stream.of(plan, "confab apply plan.json"))
                .toList();
    }
}
