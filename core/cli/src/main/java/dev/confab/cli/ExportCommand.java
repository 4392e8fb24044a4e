package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.format.ConfigFormat;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Writes a namespace as a file that import reads, secrets in the clear unless they are sealed.",
        footer = {"", "Example:", "  confab export prod/acme/orders orders.yml"})
final class ExportCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "Standard output by default.")
    private @Nullable Path file;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "For standard output: ${COMPLETION-CANDIDATES}; PROPERTIES by default.")
    private ConfigFormat format = ConfigFormat.PROPERTIES;

    /** None, because an unknown namespace is an error here. */
    @Override
    List<String> namespaces() {
        return List.of();
    }

    @Override
    boolean isDecrypting() {
        return false;
    }

    @Override
    Report run(Confab confab) {
        if (!isKnown(confab, namespace)) {
            throw new RefusedException(unknown(namespace) + "; nothing was exported");
        }
        ConfigMap map = confab.map(namespace);
        if (map.size() == 0) {
            program().warn("all keys of " + namespace + " were removed, so the export is empty");
        }
        if (map.isSealed() && !map.toMap().values().stream().allMatch(Secrets.ALL::isSealed)) {
            program().warn("the export has values that are still plaintext; confab sealing reseal encrypts them");
        }
        program().print(export(map).with(RolloutNotices.of(confab, List.of(namespace))));
        Console console = program().console();
        if (file == null && console.out().checkError()) { // a closed pipe too: a part of an export is no export
            throw new RefusedException("the export is missing or cut off: " + console.outputFailure());
        }
        return Report.NOTHING;
    }

    private Report export(ConfigMap map) {
        if (file == null) {
            return Report.done(map.export(format), Json.object("namespace", namespace, "values", map.toMap()));
        }
        map.exportFile(file);
        int keys = map.size();
        return Report.done(
                keys + " keys are in " + file + "\n",
                Json.object("namespace", namespace, "file", file.toString(), "keys", keys));
    }
}
