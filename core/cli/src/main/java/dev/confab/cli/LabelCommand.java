package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.model.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description =
                "Gives the present revision of a namespace a name, for diff and rollback; without a name lists them.",
        footer = {"", "Example:", "  confab label prod/acme/orders release-2026-12"})
final class LabelCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "LABEL")
    private @Nullable String label;

    @Option(names = "--revision", paramLabel = "N", description = "An earlier revision.")
    private @Nullable Long revision;

    @Option(names = "--move", description = "Take the label from the revision that has it.")
    private boolean isMoving;

    @Option(names = "--remove", description = "Remove the label.")
    private boolean isRemoving;

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    @Override
    boolean isWriting() {
        return label != null;
    }

    @Override
    Report run(Confab confab, Author author) {
        ConfigMap map = writeOptions.map(author, namespace);
        if (label != null) {
            Outcome outcome = await(change(confab, map, label));
            return wait.report(confab, program(), Written.in(List.of(namespace), outcome));
        }
        if (isRemoving || isMoving || revision != null) {
            throw new IllegalArgumentException("--remove, --move and --revision need the name of a label");
        }
        return list(map);
    }

    private static Report list(ConfigMap map) {
        Table table = new Table("LABEL", "REVISION");
        map.labels().forEach(table::row);
        return Report.done(table.toString(), Json.object("namespace", map.name(), "labels", map.labels()));
    }

    private CompletableFuture<Outcome> change(Confab confab, ConfigMap map, String name) {
        if (isRemoving) {
            return map.removeLabel(name);
        }
        if (revision != null) {
            awaitHistory(confab);
        }
        long marked = revision == null ? confab.head().revision() : revision;
        Long before = map.labels().get(name);
        return isMoving && before != null ? map.moveLabel(name, before, marked) : map.label(name, marked);
    }
}
