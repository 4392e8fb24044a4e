package dev.confab.internal.settings;

import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.replica.VariableNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the parts of a type are read from, and where they say what is wrong. Confined to one binding. */
final class ComponentTexts {

    /** How many faults are told; the last one says how many more there are. */
    static final int FAULTS_MAX = 100;

    private final EffectiveTexts texts;
    private final Set<BindingError> faults = new LinkedHashSet<>();

    /** The keys that cannot be read as they are, or what is below them. */
    private final Set<String> spoilt = new LinkedHashSet<>();

    /** Whether a key belongs to the entries of maps that are being read. */
    private Predicate<String> isOfEntry = any -> true;

    /** Keys of components whose names begin with that of another component. */
    private final List<String> longerNames = new ArrayList<>();

    private int faultCount;
    private int more;

    ComponentTexts(EffectiveTexts texts) {
        this.texts = texts;
    }

    /** Returns the text decoded, the fallback where there is none, and null where it is at fault. */
    @Nullable
    Object decode(String key, TypeDecoder<?> type, @Nullable Object fallback) {
        String found = find(key);
        if (found == null) {
            return hasFault(key) ? null : fallback;
        }
        if (!type.isText() && texts.isEmptyVariable(found)) {
            fault(found, BindingError.NOTHING);
            return null;
        }
        return guarded(
                found,
                () -> new DecodedValue<>(type, String.valueOf(texts.text(found)))
                        .get(texts.secrets().secretIn(found)));
    }

    boolean has(String key) {
        return !spellings(key).isEmpty();
    }

    /** The text without white space around it; null where there is none, or it is at fault. */
    @Nullable
    String stripped(String key) {
        String found = find(key);
        Object text = found == null ? null : guarded(found, () -> texts.text(found));
        return text == null ? null : text.toString().strip();
    }

    /** Whether there is a key below that one. */
    boolean hasBelow(String key) {
        return !below(key).isEmpty();
    }

    boolean isVariable(String key) {
        return texts.isVariable(key);
    }

    int endOf(String found, String key) {
        return texts.endOf(found, key);
    }

    /** The variables of that component are not below a shorter name: {@code HOSTS_FILE} is no item of {@code hosts}. */
    void reserveVariablesFor(String key) {
        if (!longerNames.contains(key)
                && Stream.concat(spellings(key).stream(), below(key).stream()).anyMatch(texts::isVariable)) {
            longerNames.add(key);
        }
    }

    private boolean isReserved(String found, String key) {
        return !longerNames.isEmpty()
                && texts.isVariable(found)
                && longerNames.stream()
                        .anyMatch(name ->
                                !KeyNames.isWithin(name, key) && VariableNames.endOf(found, name) > endOf(found, key));
    }

    void markAsAlias(String key) {
        texts.markAsAlias(key);
    }

    /** Whether a text at that key counts, and not the keys below, which a lower layer has. */
    boolean hidesBelow(String key) {
        return texts.highestLayer(spellings(key)) < texts.highestLayer(below(key));
    }

    /** Whether keys below that one count, and not its text, which a lower layer has. */
    boolean isHidden(String key) {
        return texts.highestLayer(below(key)) < texts.highestLayer(spellings(key));
    }

    /** What is at that key and below comes from one layer. */
    void takeAsList(String key) {
        List<String> all = new ArrayList<>(spellings(key));
        all.addAll(below(key));
        texts.takeAsList(all);
    }

    /** The key that is there in whatever spelling; null where there is none, and, which is a fault, where there are several. */
    private @Nullable String find(String key) {
        List<String> found = spellings(key);
        if (found.size() > 1) {
            faultOfBoth(found.get(1), found.get(0) + " and " + found.get(1), found);
            return null;
        }
        return found.isEmpty() ? null : found.get(0);
    }

    private boolean hasFault(String key) {
        return spellings(key).size() > 1;
    }

    private List<String> spellings(String key) {
        return texts.spellings(key, isOfEntry);
    }

    /** The keys below that one, as {@link EffectiveTexts#below} orders them. */
    Collection<String> below(String key) {
        return texts.below(key, found -> isOfEntry.test(found) && !isReserved(found, key));
    }

    /** Returns what an entry of a map is read as. Its name is no other spelling of another entry's, but the map's name may be any. */
    @Nullable
    Object entry(String map, String name, String key, Supplier<@Nullable Object> part) {
        Predicate<String> outer = isOfEntry;
        isOfEntry = outer.and(found -> {
            int at = endOf(found, map) + 1;
            int end = at + name.length();
            return found.startsWith(name, at) && (end == found.length() || ".[]".indexOf(found.charAt(end)) >= 0);
        });
        try {
            return require(key, part);
        } finally {
            isOfEntry = outer;
        }
    }

    /**
     * What stands right below a key, in full by its name: {@code hosts.0}, and {@code hosts[0]} as files are imported, are both the
     * child {@code 0} of {@code hosts}.
     *
     * @param areTexts whether the children have no children, so that their names may have dots
     */
    Map<String, String> children(String key, boolean areTexts) {
        return children(
                key,
                (found, at) -> areTexts && found.charAt(at) != '[' ? found.length() : KeyNames.endOfName(found, at));
    }

    /** The same, with a function that says where the name ends that follows an index of a key; -1 leaves the key out. */
    Map<String, String> children(String key, ToIntBiFunction<String, Integer> endOfName) {
        Map<String, String> children = new LinkedHashMap<>();
        for (String found : below(key)) {
            int at = endOf(found, key);
            int end = endOfName.applyAsInt(found, at);
            if (end > at + 1) {
                String name = found.substring(at + 1, end);
                String spelled = found.substring(at, found.charAt(at) == '[' ? end + 1 : end);
                // Another variable may separate the words of the key otherwise.
                boolean isRenamed = isVariable(found) && at + spelled.length() < found.length();
                String child = (isRenamed ? key : found.substring(0, at)) + spelled;
                String other = children.putIfAbsent(name, child);
                if (other != null && name.contains(".") && other.endsWith("]") != child.endsWith("]")) {
                    faultOfBoth(child, other + " and " + child, List.of(other));
                }
                if (children.size() > ListText.ELEMENTS_MAX) {
                    fault(key, "expected at most " + ListText.ELEMENTS_MAX + " elements");
                    return Map.of();
                }
            }
        }
        return children;
    }

    /** Returns what that makes; null where it throws, which is a fault of the key. */
    @Nullable
    Object guarded(String key, Supplier<@Nullable Object> maker) {
        try {
            return maker.get();
        } catch (Throwable e) { // whatever a decoder throws: the node and the other settings go on
            Retry.rethrowShortage(e);
            fault(key, BindingError.reason(e));
            return null;
        }
    }

    /** As {@link #guarded}, for code of the application that is given the values which were read. */
    @Nullable
    Object made(String key, Supplier<@Nullable Object> maker) {
        try {
            return maker.get();
        } catch (Throwable e) { // whatever a constructor throws: the node and the other settings go on
            Retry.rethrowShortage(e);
            fault(
                    key,
                    texts.secrets()
                            .masked(BindingError.reason(e, texts.secrets().firstSecret())));
            return null;
        }
    }

    /** Returns what that part reads; where that is nothing though nothing is at fault, this is one. */
    @Nullable
    Object require(String key, Supplier<@Nullable Object> part) {
        int before = faultCount();
        Object value = part.get();
        if (value == null && faultCount() == before) {
            fault(key, "expected a value: it has no default");
        }
        return value;
    }

    void fault(String key, String reason) {
        fault(new BindingError(key, reason));
    }

    /** The key cannot be there together with its rivals. A rejection blames the one that came last. */
    void faultOfBoth(String key, String both, Collection<String> rivals) {
        List<String> others =
                rivals.stream().filter(rival -> !rival.equals(key)).toList();
        fault(new BindingError(key, "expected one of " + both + ", both are set", others));
    }

    private void fault(BindingError fault) {
        spoilt.add(fault.key());
        faultCount++;
        if (faults.size() < FAULTS_MAX) {
            faults.add(fault);
        } else {
            more++;
        }
    }

    /** Where one of these elements is at fault, the list cannot do without it. */
    void spoilWhole(String list, Collection<String> elements) {
        if (spoilt.removeAll(new HashSet<>(elements))) {
            // What is below the list may include the variable of a longer name.
            spoilt.addAll(elements.stream().anyMatch(texts::isVariable) ? elements : List.of(list));
        }
    }

    /** How often something was at fault, the same thing twice included. */
    int faultCount() {
        return faultCount;
    }

    /** What came of reading that value under that name: the value, or all that is at fault. */
    <T> Resolution<T> resolution(@Nullable T value, String name) {
        return value == null || faultCount > 0
                ? new Resolution.Failed<>(faults(), spoilt)
                : new Resolution.Made<>(value, texts.newestOrigin(name));
    }

    List<BindingError> faults() {
        List<BindingError> all = new ArrayList<>(faults);
        if (more > 0) {
            all.add(new BindingError("", "and " + more + " more"));
        }
        return List.copyOf(all);
    }
}
