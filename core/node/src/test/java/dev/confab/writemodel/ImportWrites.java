package dev.confab.writemodel;

import static dev.confab.writemodel.Ending.CONFLICT;

import dev.confab.Author;
import dev.confab.ConfigMap;
import dev.confab.model.ImportMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Imports. A merge that has a list replaces the whole list. */
final class ImportWrites {

    private ImportWrites() {}

    static Write values(Draw draw, ImportMode mode) {
        String key = draw.key();
        Map<String, String> values = withListOrNot(draw, key, draw.textFor(key));
        return new Write(by -> map(by, draw).importValues(values, mode), context -> assign(context, values, mode));
    }

    /** It is never invalid: whether a conflict or the refusal comes first would depend on the busy key. */
    static Write ifRevision(Draw draw) {
        ImportMode mode = draw.oneOf(ImportMode.MERGE, ImportMode.REPLACE);
        Map<String, String> values = withListOrNot(draw, Draw.BUSY_KEY, draw.text());
        long revision = draw.revision();
        return new Write(
                by -> map(by, draw).importIfRevision(values, mode, revision),
                context -> context.now().changedAt > revision ? CONFLICT : assign(context, values, mode));
    }

    static Write inOrder(Draw draw) {
        ImportMode mode = draw.oneOf(ImportMode.MERGE, ImportMode.REPLACE);
        Map<String, String> values = new LinkedHashMap<>();
        draw.shuffled(draw.before().order).forEach(key -> values.put(key, draw.textFor(key)));
        return new Write(
                by -> map(by, draw).importValues(values, mode),
                context -> context.now().importInOrder(values));
    }

    /** What a rollback keeps from an import has a model of its own. */
    private static ConfigMap map(Author by, Draw draw) {
        return by.map(draw.namespace).force("emergency-step");
    }

    private static Map<String, String> withListOrNot(Draw draw, String key, String text) {
        Map<String, String> values = new TreeMap<>(Map.of(key, text));
        if (draw.oneOf(true, false)) {
            values.putAll(ListWrites.keysOf(draw.items()));
        }
        return values;
    }

    private static Ending assign(Context context, Map<String, String> values, ImportMode mode) {
        boolean hasList = values.keySet().stream().anyMatch(ListWrites::isInList);
        return context.now()
                .importFile(values, key -> mode == ImportMode.REPLACE || (hasList && ListWrites.isInList(key)));
    }
}
