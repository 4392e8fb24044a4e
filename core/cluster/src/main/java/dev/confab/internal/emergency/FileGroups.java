package dev.confab.internal.emergency;

import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.KeyMoves;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.seal.SealedText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A file and its namespace by {@link KeyGroups}, to compare them with what steps took away. Used by one thread. */
final class FileGroups {

    private final StepGuard.Write write;
    private final KeyGroups groups;
    private final Map<String, Map<String, String>> file;
    private final Map<String, Map<String, String>> present;
    private final IdentityHashMap<Map<String, String>, String> digests = new IdentityHashMap<>();
    private final Set<String> offFlags;

    /** Whether a key that the file lacks counts as dropped: it replaces the namespace, or names all present keys. */
    private final boolean isWhole;

    enum Match {
        SAME,
        OTHER,
        /** The file has plaintext, and the value cannot be decrypted. */
        UNKNOWN,
        /** The file is merged, and says nothing of it. */
        UNNAMED
    }

    FileGroups(StepGuard.Write write, OpenSteps open) {
        List<Collection<String>> sources =
                new ArrayList<>(List.of(write.present().keySet(), write.file().keySet()));
        open.steps()
                .forEach(step ->
                        step.all().forEach(taken -> sources.add(taken.values().keySet())));
        this.write = write;
        this.groups = KeyGroups.of(sources);
        this.file = byGroup(write.file());
        this.present = byGroup(write.present());
        this.offFlags = open.steps().stream()
                .flatMap(step -> step.taken().stream())
                .filter(taken -> taken.offText().isPresent())
                .map(taken -> groups.of(taken.key()))
                .collect(Collectors.toSet());
        this.isWhole = write.isReplacing() || (!file.isEmpty() && file.keySet().containsAll(present.keySet()));
    }

    /** While a flag is off, its file's rules would be stored behind {@code false;}, and a rollback may hold them in that form. */
    Match match(Taken taken) {
        Map<String, String> wanted = in(file, taken.key());
        Match match = match(taken, wanted);
        if (match != Match.OTHER || taken.offText().isPresent() || !isSwitchedOff(taken.key())) {
            return match;
        }
        Map<String, String> off = new HashMap<>(wanted);
        off.replaceAll((key, text) -> OffFlags.plainValue(text).isPresent() ? text : OffFlags.switchedOff(text));
        return match(taken, off) == Match.SAME ? Match.SAME : match;
    }

    private Match match(Taken taken, Map<String, String> wanted) {
        if (wanted.isEmpty() && !isWhole) {
            return Match.UNNAMED;
        } else if (taken.digest().isPresent()) {
            String digest = digests.computeIfAbsent(wanted, any -> Long.toHexString(PastValue.digestOf(wanted)));
            return taken.digest().get().equals(digest) ? Match.SAME : Match.OTHER;
        }
        Map<String, String> bySpelling = new HashMap<>();
        wanted.forEach((key, text) -> bySpelling.put(KeyGroups.uniform(key), text));
        if (wanted.size() != taken.values().size()) {
            return Match.OTHER;
        }
        Match match = Match.SAME;
        for (Map.Entry<String, String> value : taken.values().entrySet()) {
            String text = wanted.getOrDefault(value.getKey(), bySpelling.get(KeyGroups.uniform(value.getKey())));
            if (text == null) {
                return Match.OTHER;
            }
            Optional<String> stored = comparable(value.getKey(), value.getValue(), text);
            if (stored.isPresent() && !stored.get().equals(text)) {
                return Match.OTHER;
            }
            match = stored.isEmpty() ? Match.UNKNOWN : match;
        }
        return match;
    }

    /** Whether a {@code flag off} of that key is in effect. */
    boolean isSwitchedOff(String key) {
        return offFlags.contains(groups.of(key));
    }

    /** Sealed texts are compared as they are, and plaintext with plaintext. */
    private Optional<String> comparable(String key, String stored, String wanted) {
        return SealedText.isSealed(wanted)
                ? Optional.of(stored)
                : Optional.ofNullable(write.encryption().plaintext(write.namespace(), key, stored));
    }

    /** The keys of its group in which the file differs from the namespace; all of them if there are none, since they may be temporary. */
    Set<String> changedKeys(Taken taken) {
        Set<String> changed = keysOfGroup(taken.key());
        changed.removeIf(this::isStored);
        return changed.isEmpty() ? keysOfGroup(taken.key()) : changed;
    }

    boolean changesAny(Predicate<String> isWritten) {
        Stream<String> removed = write.isReplacing() ? write.present().keySet().stream() : Stream.empty();
        return Stream.concat(write.file().keySet().stream(), removed)
                .anyMatch(key -> !isStored(key) && isWritten.test(key));
    }

    private boolean isStored(String key) {
        return Objects.equals(write.file().get(key), write.present().get(key));
    }

    Set<String> keysOfGroup(String key) {
        Set<String> keys = new TreeSet<>(in(file, key).keySet());
        keys.addAll(in(present, key).keySet());
        return keys;
    }

    Optional<String> keyInFile(Taken flag) {
        return in(file, flag.key()).keySet().stream().findFirst();
    }

    private Optional<String> textInFile(Taken flag) {
        return keyInFile(flag).map(write.file()::get);
    }

    boolean hasOff(Taken flag) {
        return textInFile(flag)
                .filter(text -> OffFlags.isOff(text) || flag.offText().equals(Optional.of(text)))
                .isPresent();
    }

    /** What keeps the flag off with the file's rules; empty if its text is to stay as it is. */
    Optional<String> switchedOffText(Taken flag) {
        String stored = flag.offText().orElseThrow();
        if (OffFlags.keptRules(stored).isEmpty() && match(flag) != Match.OTHER) {
            return Optional.empty(); // flag off had a reason not to keep these rules
        }
        return textInFile(flag)
                .filter(text -> !SealedText.isSealed(stored) && !SealedText.isSealed(text))
                .filter(text -> !OffFlags.keptRules(stored).map(String::strip).equals(Optional.of(text.strip())))
                .map(OffFlags::switchedOff)
                .filter(text -> OffFlags.keptRules(text).isPresent()) // a new plain false would lack the mark
                .filter(text -> OffFlags.isOff(text) && !text.equals(stored));
    }

    boolean hasPlainTrue(Taken flag) {
        return textInFile(flag).flatMap(OffFlags::plainValue).orElse(false);
    }

    /** The file without those keys and with those texts. If it replaces, a key that is left keeps its value and its place. */
    Map<String, String> values(Set<String> left, Map<String, String> replaced) {
        if (left.isEmpty() && replaced.isEmpty()) {
            return write.file();
        }
        List<String> kept = write.present().keySet().stream()
                .filter(key -> write.isReplacing() && left.contains(key))
                .toList();
        List<String> keys = Stream.concat(
                        write.file().keySet().stream().filter(key -> !left.contains(key)), kept.stream())
                .toList();
        boolean isOrdered =
                write.file().isEmpty() || !OrderWrites.keysOf(write.file()).isEmpty();
        Map<String, String> values = isOrdered ? new LinkedHashMap<>() : new TreeMap<>();
        for (String key : KeyMoves.placed(keys, List.copyOf(write.present().keySet()), kept)) {
            String text = (left.contains(key) ? write.present() : write.file()).get(key);
            values.put(key, replaced.getOrDefault(key, Objects.requireNonNull(text)));
        }
        return values;
    }

    private Map<String, String> in(Map<String, Map<String, String>> grouped, String key) {
        return grouped.getOrDefault(groups.of(key), Map.of());
    }

    private Map<String, Map<String, String>> byGroup(Map<String, String> values) {
        Map<String, Map<String, String>> grouped = new HashMap<>();
        values.forEach((key, value) ->
                grouped.computeIfAbsent(groups.of(key), any -> new TreeMap<>()).put(key, value));
        return grouped;
    }
}
