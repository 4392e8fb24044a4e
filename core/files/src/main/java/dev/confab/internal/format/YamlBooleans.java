package dev.confab.internal.format;

import dev.confab.internal.findings.Code;
import dev.confab.internal.format.StoredNamespace.Match;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.schema.KeyChecks;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.state.KeyGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The values of a YAML file that are an unquoted {@code on}, {@code off}, {@code yes} or {@code no}. Spring Boot reads them as booleans
 * in a file, and gets texts from Confab: {@code off} then meets a condition, and {@code yes} misses one for {@code true}. Immutable.
 */
public final class YamlBooleans {

    /** {@link ScalarType} has the spellings that SnakeYAML resolves. With the tag {@code !!bool}, any case counts. */
    private static final Pattern WORD = Pattern.compile("(?i)on|off|yes|no");

    /** Frameworks take {@code off} for a level here. In Quarkus a key may begin with a profile. */
    private static final Pattern LOG_LEVEL = Pattern.compile(
            "(?i)(?:%[^.]++\\.)?(?:logging\\.(?:level|threshold)(?:[.\\[].*)?|quarkus\\.log\\.(?:.*\\.)?(?:min-)?level)");

    private static final Pattern INDEX = Pattern.compile("\\[\\d++]");

    private record Word(String key, String text, int line) {}

    private final String source;
    private final List<Word> words;

    YamlBooleans(String source, Collection<Map.Entry<String, Scalar>> values) {
        this.source = source;
        this.words = values.stream()
                .filter(entry -> entry.getValue().type() == ScalarType.YAML_NOTATION
                        && WORD.matcher(entry.getValue().text()).matches()
                        && !LOG_LEVEL.matcher(entry.getKey()).matches())
                .map(entry -> new Word(
                        entry.getKey(),
                        entry.getValue().text(),
                        entry.getValue().at().line()))
                .toList();
    }

    boolean isEmpty() {
        return words.isEmpty();
    }

    /** The fault of a file whose values are all new, as they are if it is sealed. */
    public List<FileFault> faults(String namespace, Function<String, Schema> schemas) {
        return fault(untyped(words, namespace, schemas), /* isRefusal= */ true);
    }

    /**
     * Refuses the words that a write adds. It only warns if it cannot compare one with a sealed value, since that may be unchanged.
     *
     * @param values all values of the file
     */
    List<FileFault> faults(
            Map<String, String> values,
            StoredNamespace stored,
            Predicate<String> isWritten,
            Function<String, Schema> schemas) {
        List<Word> written = words.stream()
                .filter(word -> isWritten.test(word.key) && stored.compare(word.key, word.text) != Match.SAME)
                .toList();
        if (written.isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> inFile = byShape(values.keySet());
        Map<String, List<String>> inCluster = byShape(stored.keys());
        Map<List<String>, Match> matches = new HashMap<>();
        List<Word> added = new ArrayList<>();
        List<Word> unsure = new ArrayList<>();
        for (Word word : untyped(written, stored.name(), schemas)) {
            String shape = shape(word.key);
            Match match = matches.computeIfAbsent(List.of(shape, word.text), any -> {
                long wanted = inFile.getOrDefault(shape, List.of()).stream()
                        .filter(key -> word.text.equals(values.get(key)))
                        .count();
                return compare(wanted, word.text, inCluster.getOrDefault(shape, List.of()), stored);
            });
            if (match != Match.SAME) {
                (match == Match.OTHER ? added : unsure).add(word);
            }
        }
        List<FileFault> faults = new ArrayList<>(fault(added, /* isRefusal= */ true));
        faults.addAll(fault(unsure, /* isRefusal= */ false));
        return faults;
    }

    /** Whether those keys have the word that often already. Then an item has only moved in its list, or a key was respelled. */
    private static Match compare(long times, String word, List<String> keys, StoredNamespace stored) {
        List<Match> matches =
                keys.stream().map(key -> stored.compare(key, word)).toList();
        if (matches.stream().filter(match -> match == Match.SAME).count() >= times) {
            return Match.SAME;
        }
        return matches.stream().filter(match -> match != Match.OTHER).count() >= times ? Match.UNKNOWN : Match.OTHER;
    }

    private static Map<String, List<String>> byShape(Collection<String> keys) {
        return keys.stream().collect(Collectors.groupingBy(YamlBooleans::shape));
    }

    /** Equal for all spellings of a key, and for all positions in a list. */
    private static String shape(String key) {
        return KeyGroups.uniform(INDEX.matcher(key).replaceAll("[0]"));
    }

    /** Those for which neither the namespace nor a layer that it inherits from has a rule with a type. */
    private static List<Word> untyped(List<Word> words, String namespace, Function<String, Schema> schemas) {
        if (words.isEmpty()) {
            return words;
        }
        List<Schema> layers = LayerList.usual(namespace).stream().map(schemas).toList();
        return words.stream()
                .filter(word -> layers.stream()
                        .flatMap(schema -> schema.rulesFor(word.key, Spellings.ALL).stream())
                        .noneMatch(rule -> KeyChecks.of(rule).namesType()))
                .toList();
    }

    private List<FileFault> fault(List<Word> found, boolean isRefusal) {
        if (found.isEmpty()) {
            return List.of();
        }
        List<String> places = found.stream()
                .sorted(Comparator.comparingInt(Word::line))
                .map(word -> word.key + " (line " + word.line + ")")
                .toList();
        String reason = "the unquoted on, off, yes or no of " + ParsedFile.shown(places)
                + " is a text in Confab, but a boolean if Spring reads the file;"
                + " write true or false, or quote it if a text is meant";
        return List.of(new FileFault(Code.YAML_BOOLEAN, source, reason, isRefusal));
    }
}
