package dev.confab.cli;

import dev.confab.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Lists the keys and values of all namespaces that contain a text. Ends with 1 if there is none.",
        footer = {"", "Example:", "  confab find db-old.example.com --in prod"})
final class FindCommand extends ClusterCommand {

    @Parameters(
            paramLabel = "TEXT",
            description = "No pattern. Upper and lower case are alike; in keys max-size also finds maxSize.")
    private String text = "";

    @Option(names = "--in", paramLabel = "PATH", description = "Only this namespace and those below it.")
    private @Nullable String path;

    @Option(names = "--keys", description = "Search only keys.")
    private boolean isForKeys;

    @Option(names = "--values", description = "Search only values.")
    private boolean isForValues;

    private int unsearched;

    @Override
    Report run(ClusterClient cluster) {
        Table table = new Table("NAMESPACE", "KEY", "VALUE");
        List<String> namespaces = new ArrayList<>();
        List<Map<String, Object>> found = new ArrayList<>();
        cluster.forEachNamespace(path, (namespace, contents) -> {
            Secrets secrets = Secrets.of(contents.isSealed());
            if (!contents.values().isEmpty() || contents.rules().isEmpty()) {
                namespaces.add(namespace);
            }
            contents.values().forEach((key, stored) -> {
                String value = contents.isSealed() ? program().keyFiles().open(namespace, key, stored) : stored;
                boolean isSealed = secrets.isSealed(value);
                unsearched += isSealed ? 1 : 0;
                if ((isSearchingKeys() && isInKey(key)) || (isSearchingValues() && !isSealed && isIn(value))) {
                    table.row(namespace, key, secrets.shown(key, value));
                    Map<String, Object> json = Json.object("namespace", namespace, "key", key);
                    json.putAll(secrets.value(key, value));
                    found.add(json);
                }
            });
        });
        if (unsearched > 0 && isSearchingValues()) {
            program().warn(unsearched + " sealed values were not searched; that needs --key-file");
        }
        if (path != null && namespaces.isEmpty()) {
            program().warn("there is no namespace at or below " + path + " (confab get lists the namespaces)");
        }
        Map<String, Object> json = Json.object("matches", found);
        return found.isEmpty()
                ? new Report(ExitCode.REFUSED, "", "nothing found\n", json)
                : Report.done(table.toString(), json);
    }

    private boolean isSearchingKeys() {
        return isForKeys || !isForValues;
    }

    private boolean isSearchingValues() {
        return isForValues || !isForKeys;
    }

    private boolean isInKey(String key) {
        String folded = KeySpelling.folded(text);
        return isIn(key) || (!folded.isEmpty() && KeySpelling.folded(key).contains(folded));
    }

    private boolean isIn(String whole) {
        return whole.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
    }
}
