package dev.confab.internal.format;

import dev.confab.internal.state.KeyGroups;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives each key of a file the comment of the last active document that has one. A profile mostly repeats only the value, so the comment
 * of the base still holds, but not for the items of a list that was replaced. Used once.
 */
final class KeyComments {

    private final CommentedText text;
    private final Map<String, Scalar> values;
    private final Set<String> names = new LinkedHashSet<>();
    private final Map<String, String> namesByUniform = new HashMap<>();
    private final Map<String, String> comments = new HashMap<>();

    /** @param values the result of all active documents */
    KeyComments(CommentedText text, Map<String, Scalar> values) {
        this.text = text;
        this.values = values;
        values.keySet().forEach(key -> Collections.addAll(names, FileComments.listOrKey(key), key));
        names.forEach(name -> namesByUniform.putIfAbsent(KeyGroups.uniform(name), name));
    }

    FileComments collect(List<Document> active, Map<Document, List<KeyLine>> lines) {
        for (int i = active.size() - 1; i >= 0; i--) {
            collect(active.get(i), lines.getOrDefault(active.get(i), List.of()));
        }
        Map<String, String> inOrder = new LinkedHashMap<>();
        names.forEach(name -> inOrder.computeIfAbsent(name, comments::get));
        return new FileComments(Collections.unmodifiableMap(inOrder), text.settingLines(), text.otherLines());
    }

    private void collect(Document document, List<KeyLine> lines) {
        Map<String, List<String>> found = new HashMap<>();
        for (KeyLine line : lines) {
            String key = importedKey(document, line.key());
            if (key != null && !comments.containsKey(key)) {
                found.computeIfAbsent(key, any -> new ArrayList<>()).addAll(text.take(line.line(), key));
            }
        }
        found.forEach((key, prose) -> {
            String comment = String.join("\n", prose).strip();
            if (!comment.isEmpty()) {
                comments.put(key, comment);
            }
        });
    }

    /** Returns the key or list of the result that a document's key or list stands for. */
    private @Nullable String importedKey(Document document, String written) {
        if (FileComments.isInList(written)) {
            Scalar item = document.values().get(written);
            return item != null && item.equals(values.get(written)) ? written : null;
        }
        return names.contains(written) ? written : namesByUniform.get(KeyGroups.uniform(written));
    }
}
