package dev.confab.cli.list;

import dev.confab.cli.Secrets;
import dev.confab.cli.Table;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.KeySpelling;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.CommitPage;
import dev.confab.internal.api.message.ValueMessages.ListView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names what {@code list remove} takes out of a list, with secrets hidden. */
final class RemovedItems {

    private static final int KEYS_SHOWN = 20;

    private RemovedItems() {}

    /** The items of a list whose removal is scheduled. */
    static String scheduled(ListView list) {
        return lines("will remove ", list.values(), Secrets.of(list.sealed()));
    }

    /** The item that the commit removed. The list may have changed since it was read, so the commit's old values take precedence. */
    static String item(ClusterClient cluster, ListView list, int index, long revision) {
        Map<String, String> values = new LinkedHashMap<>(list.values());
        for (ChangeView change : changes(cluster, list.namespace(), revision)) {
            values.compute(change.key(), (key, read) -> change.before().orElse(null));
        }
        Pattern item = Pattern.compile("\\[" + index + "]|\\." + index + "(?![^.\\[])");
        String name = KeySpelling.folded(list.name());
        values.keySet()
                .removeIf(key -> item.matcher(key)
                        .results()
                        .noneMatch(found -> KeySpelling.folded(key.substring(0, found.start()))
                                .equals(name)));
        return lines("removed ", values, Secrets.of(list.sealed()));
    }

    private static List<ChangeView> changes(ClusterClient cluster, String namespace, long revision) {
        ApiRequest request = ApiRequest.inNamespace("GET", "history", namespace)
                .with("last", 1)
                .with("upTo", revision);
        try {
            return cluster.send(request, CommitPage.class).commits().stream()
                    .filter(commit -> commit.revision() == revision)
                    .flatMap(commit -> commit.changes().stream())
                    .toList();
        } catch (RuntimeException e) {
            return List.of(); // the write is done: a script that saw a failure would remove a second item
        }
    }

    private static String lines(String verb, Map<String, String> values, Secrets secrets) {
        String rest = values.size() > KEYS_SHOWN ? "and " + (values.size() - KEYS_SHOWN) + " more\n" : "";
        return values.entrySet().stream()
                .limit(KEYS_SHOWN)
                .map(each -> verb + Table.cell(each.getKey()) + "="
                        + Table.cell(secrets.shown(each.getKey(), each.getValue())) + "\n")
                .collect(Collectors.joining("", "", rest));
    }
}
