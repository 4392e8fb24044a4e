package dev.confab.cli.write;

import dev.confab.cli.Report;
import dev.confab.cli.Table;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.HistoryMessages.LabelsView;
import dev.confab.internal.json.Json;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Names a revision of a namespace, for diff and rollback. Without LABEL, lists the labels.",
        footer = "  confab label prod/acme/orders release-2026-12")
public final class LabelCommand extends NamespaceWriteCommand {

    @Parameters(index = "1", arity = "0..1", paramLabel = "LABEL", description = "Such as release-7.")
    private @Nullable String label;

    @Option(names = "--revision", paramLabel = "N", description = "An earlier revision.")
    private @Nullable Long revision;

    @Option(names = "--move", description = "Take the label from the revision that has it.")
    private boolean isMoving;

    @Option(names = "--remove", description = "Remove the label.")
    private boolean isRemoving;

    @Override
    protected boolean isWriting() {
        return label != null;
    }

    @Override
    protected Report run(ClusterClient cluster) {
        if (label == null) {
            return list(cluster);
        }
        ApiRequest write = inNamespace(isRemoving ? "DELETE" : "PUT", "labels").withText("label", label);
        if (!isRemoving && revision != null) {
            cluster.awaitHistory();
        }
        return write(
                cluster, isRemoving ? write : write.with("revision", revision).with("move", isMoving));
    }

    private Report list(ClusterClient cluster) {
        if (isRemoving || isMoving || revision != null) {
            throw new IllegalArgumentException("--remove, --move and --revision need the name of a label");
        }
        LabelsView answer = cluster.labels(namespace);
        Table table = new Table("LABEL", "REVISION");
        new TreeMap<>(answer.labels()).forEach(table::row);
        return Report.done(table.toString(), Json.copyOf(answer));
    }
}
