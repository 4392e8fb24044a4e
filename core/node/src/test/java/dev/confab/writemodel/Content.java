package dev.confab.writemodel;

import static dev.confab.writemodel.Ending.BREAKS_PENDING;
import static dev.confab.writemodel.Ending.COMMITTED;
import static dev.confab.writemodel.Ending.INVALID;
import static dev.confab.writemodel.Ending.UNCHANGED;

import dev.confab.model.Condition;
import dev.confab.rollout.RolloutPhase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The model of one namespace. Each change returns how a write of only that change ends. Not thread-safe. */
final class Content {

    /** The one pattern that rules have. */
    static final String REGEX = "good.*";

    static final String LIST = "hosts";

    final SortedMap<String, Value> values = new TreeMap<>();
    final SortedMap<String, Long> labels = new TreeMap<>();
    final SortedSet<String> ruledKeys = new TreeSet<>();

    /** By key, the revision that wrote its temporary value. */
    final Map<String, Long> temporary = new HashMap<>();

    /** By key, what the expiry of its temporary value restores. */
    private final Map<String, Optional<String>> beneath = new HashMap<>();

    /** By the revision that scheduled it, a key and its later text. */
    final Map<Long, Map.Entry<String, String>> scheduled = new HashMap<>();

    /** By the revision of their start. Only the last can be open. */
    final NavigableMap<Long, Candidate> rollouts = new TreeMap<>();

    /** The revision of the commit that is being made. */
    final long revision;

    /** Empty unless an import gave the keys an order. */
    List<String> order = List.of();

    /** The revision that last changed a value. */
    long changedAt;

    private final Map<String, Long> lastVersions = new HashMap<>();
    private final boolean isSealed;

    /** @param encryptedAt tells the ciphertexts of one text apart; 0 if it is not sealed */
    record Value(String text, long version, long encryptedAt) {}

    /** A rollout of one key. Its only step is requested, or not; no node ever takes it. */
    record Candidate(String key, String text, RolloutPhase phase, boolean isRequested) {

        Candidate in(RolloutPhase next) {
            return new Candidate(key, text, next, false);
        }

        Candidate requested() {
            return new Candidate(key, text, phase, true);
        }
    }

    Content(boolean isSealed, long revision) {
        this.isSealed = isSealed;
        this.revision = revision;
    }

    Content copy(long nextRevision) {
        Content copy = new Content(isSealed, nextRevision);
        copy.values.putAll(values);
        copy.labels.putAll(labels);
        copy.ruledKeys.addAll(ruledKeys);
        copy.temporary.putAll(temporary);
        copy.beneath.putAll(beneath);
        copy.scheduled.putAll(scheduled);
        copy.rollouts.putAll(rollouts);
        copy.lastVersions.putAll(lastVersions);
        copy.order = order;
        copy.changedAt = changedAt;
        return copy;
    }

    SortedMap<String, String> texts() {
        SortedMap<String, String> texts = new TreeMap<>();
        values.forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }

    boolean has(String key, String text) {
        return values.containsKey(key) && values.get(key).text().equals(text);
    }

    long version(String key) {
        return values.containsKey(key) ? values.get(key).version() : Condition.ABSENT;
    }

    /** The keys of the list. Its indexes have one digit, so they are sorted. */
    SortedMap<String, Value> list() {
        return new TreeMap<>(values.subMap(LIST, LIST + "]"));
    }

    Ending check(String key, String text) {
        return ruledKeys.contains(key) && !text.matches(REGEX) ? INVALID : UNCHANGED;
    }

    Ending put(String key, String text) {
        return store(key, text, isSealed ? revision : 0).and(check(key, text));
    }

    Ending putTemporary(String key, String text) {
        if (!temporary.containsKey(key)) {
            beneath.put(key, Optional.ofNullable(texts().get(key)));
        }
        Ending ending = put(key, text);
        temporary.put(key, revision);
        return ending;
    }

    Ending remove(String key) {
        return values.remove(key) == null ? abortRolloutOf(key) : changed(key);
    }

    /** Leaves a value that is equal, unless it is temporary. */
    Ending assign(String key, String text) {
        if (!has(key, text)) {
            return put(key, text);
        }
        return temporary.containsKey(key)
                ? store(key, text, values.get(key).encryptedAt()).and(check(key, text))
                : UNCHANGED;
    }

    /** Assigns these values, and removes the other keys that are covered. */
    Ending assign(Map<String, String> texts, Predicate<String> isCovered) {
        Ending ending = UNCHANGED;
        for (String key : List.copyOf(values.keySet())) {
            ending = isCovered.test(key) && !texts.containsKey(key) ? ending.and(remove(key)) : ending;
        }
        for (String key : texts.keySet()) {
            ending = ending.and(assign(key, texts.get(key)));
        }
        return ending;
    }

    /** Leaves a temporary value if the file has it, or the one beneath it. */
    Ending importFile(Map<String, String> file, Predicate<String> isCovered) {
        Set<String> left = new HashSet<>(temporary.keySet());
        left.removeIf(key -> !has(key, file.get(key)) && !beneath.get(key).equals(Optional.ofNullable(file.get(key))));
        Map<String, String> written = new TreeMap<>(file);
        written.keySet().removeAll(left);
        return assign(written, isCovered.and(key -> !left.contains(key)));
    }

    Ending importInOrder(Map<String, String> texts) {
        return assign(texts, key -> false).and(arrange(List.copyOf(texts.keySet())));
    }

    /** Rolls back the covered keys. Ciphertext comes back as it was, and unchecked. */
    Ending restore(Content past, Predicate<String> isCovered) {
        Ending ending = arrange(past.order);
        for (String key : allKeys(past).filter(isCovered).toList()) {
            Value then = past.values.get(key);
            if (temporary.containsKey(key) && temporary.get(key).equals(past.temporary.get(key))) {
                continue;
            }
            if (then == null) {
                ending = ending.and(remove(key));
            } else if (has(key, then.text())
                    && values.get(key).encryptedAt() == then.encryptedAt()
                    && !temporary.containsKey(key)) {
                ending = ending.and(abortRolloutOf(key));
            } else {
                ending = ending.and(store(key, then.text(), then.encryptedAt()))
                        .and(isSealed ? UNCHANGED : check(key, then.text()));
            }
        }
        return ending;
    }

    /** Makes these the keys that have a rule. */
    Ending rule(Set<String> keys) {
        List<String> added =
                keys.stream().filter(key -> !ruledKeys.contains(key)).toList();
        Ending ending = Ending.committedIf(ruledKeys.retainAll(keys) || !added.isEmpty());
        ruledKeys.addAll(added);
        for (String key : added) {
            ending = ending.and(abortRolloutOf(key))
                    .and(values.containsKey(key) ? check(key, values.get(key).text()) : UNCHANGED)
                    .and(laterTexts(key).allMatch(text -> text.matches(REGEX)) ? UNCHANGED : BREAKS_PENDING);
        }
        return ending;
    }

    /** What the key will have if nobody writes again. Expiries are due before all schedules, so no schedule cancels one. */
    private Stream<String> laterTexts(String key) {
        return Stream.concat(
                temporary.containsKey(key) ? beneath.get(key).stream() : Stream.empty(),
                scheduled.values().stream()
                        .filter(change -> change.getKey().equals(key))
                        .map(Map.Entry::getValue));
    }

    Optional<Candidate> openRollout() {
        return rollouts.values().stream().filter(each -> each.phase().isOpen()).findAny();
    }

    /** A write that names a key with a candidate aborts its rollout, even if it changes nothing else. */
    Ending abortRolloutOf(String key) {
        Optional<Candidate> open = openRollout().filter(each -> each.key().equals(key));
        open.ifPresent(each -> rollouts.put(rollouts.lastKey(), each.in(RolloutPhase.ABORTED)));
        return Ending.committedIf(open.isPresent());
    }

    private Stream<String> allKeys(Content past) {
        return Stream.of(
                        values.keySet().stream(),
                        past.values.keySet().stream(),
                        openRollout().stream().map(Candidate::key))
                .flatMap(Function.identity())
                .distinct();
    }

    private Ending arrange(List<String> keys) {
        Ending ending = Ending.committedIf(!order.equals(keys));
        order = keys;
        return ending;
    }

    private Ending store(String key, String text, long encryptedAt) {
        values.put(key, new Value(text, lastVersions.getOrDefault(key, 0L) + 1, encryptedAt));
        return changed(key);
    }

    private Ending changed(String key) {
        lastVersions.merge(key, 1L, Long::sum);
        temporary.remove(key);
        changedAt = revision;
        return COMMITTED.and(abortRolloutOf(key));
    }
}
