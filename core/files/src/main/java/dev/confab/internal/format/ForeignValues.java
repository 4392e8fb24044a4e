package dev.confab.internal.format;

import dev.confab.internal.format.StoredNamespace.Match;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.schema.KeyChecks;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.state.KeyGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of a file that are written in a {@link ForeignNotation}. Immutable. */
public final class ForeignValues {

    private static final Pattern INDEX = Pattern.compile("\\[\\d++]");

    private record Value(ForeignNotation notation, String key, String text, int line) {}

    /** A text under any spelling of a key, and at any position in a list; null if it is sealed and cannot be opened. */
    private record Entry(String shape, @Nullable String text) {

        static Entry of(String key, @Nullable String text) {
            return new Entry(KeyGroups.uniform(INDEX.matcher(key).replaceAll("[0]")), text);
        }
    }

    private final String source;
    private final List<Value> found = new ArrayList<>();

    ForeignValues(String source, Collection<Map.Entry<String, Scalar>> values) {
        this.source = source;
        for (Map.Entry<String, Scalar> entry : values) {
            Scalar value = entry.getValue();
            ForeignNotation notation = ForeignNotation.of(entry.getKey(), value);
            if (notation != null) {
                found.add(new Value(
                        notation, entry.getKey(), value.text(), value.at().line()));
            }
        }
        found.sort(Comparator.comparingInt(Value::line));
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** The faults of a file whose values are all new, as they are if it is sealed. */
    public List<FileFault> faults(String namespace, Function<String, Schema> schemas) {
        return faults(withoutTypedWords(found, namespace, schemas), /* mayRefuse= */ true);
    }

    /**
     * The faults of the values that a write adds. It only warns if it cannot compare one with a sealed value, since that may be unchanged.
     *
     * @param values all values of the file
     */
    List<FileFault> faults(
            Map<String, String> values,
            StoredNamespace stored,
            Predicate<String> isWritten,
            Function<String, Schema> schemas) {
        List<Value> written = found.stream()
                .filter(value -> isWritten.test(value.key) && stored.compare(value.key, value.text) != Match.SAME)
                .toList();
        if (written.isEmpty()) {
            return List.of();
        }
        Map<Entry, Long> inFile = count(values.keySet(), values::get);
        Map<Entry, Long> inCluster = count(stored.keys(), stored::plaintext);
        List<Value> added = new ArrayList<>();
        List<Value> unsure = new ArrayList<>();
        for (Value value : withoutTypedWords(written, stored.name(), schemas)) {
            Entry entry = Entry.of(value.key, value.text);
            long more = inFile.getOrDefault(entry, 0L) - inCluster.getOrDefault(entry, 0L);
            if (more > 0) { // otherwise an item has only moved in its list, or a key was respelled
                (more > inCluster.getOrDefault(Entry.of(value.key, null), 0L) ? added : unsure).add(value);
            }
        }
        List<FileFault> faults = faults(added, /* mayRefuse= */ true);
        faults.addAll(faults(unsure, /* mayRefuse= */ false));
        return faults;
    }

    private static Map<Entry, Long> count(Collection<String> keys, Function<String, @Nullable String> texts) {
        return keys.stream()
                .collect(Collectors.groupingBy(key -> Entry.of(key, texts.apply(key)), Collectors.counting()));
    }

    /** A rule with a type, of the namespace or of a layer that it inherits from, says what a word means. It does not say that of 0640. */
    private static List<Value> withoutTypedWords(
            List<Value> values, String namespace, Function<String, Schema> schemas) {
        return values.stream()
                .filter(value -> value.notation != ForeignNotation.YAML_BOOLEAN
                        || LayerList.usual(namespace).stream()
                                .flatMap(layer -> schemas.apply(layer).rulesFor(value.key, Spellings.ALL).stream())
                                .noneMatch(rule -> KeyChecks.of(rule).namesType()))
                .toList();
    }

    private List<FileFault> faults(List<Value> values, boolean mayRefuse) {
        Map<ForeignNotation, List<String>> places = new EnumMap<>(ForeignNotation.class);
        values.forEach(value -> places.computeIfAbsent(value.notation, any -> new ArrayList<>())
                .add(value.key + " (line " + value.line + ")"));
        List<FileFault> faults = new ArrayList<>();
        places.forEach((notation, keys) -> faults.add(notation.fault(source, ParsedFile.shown(keys), mayRefuse)));
        return faults;
    }
}
