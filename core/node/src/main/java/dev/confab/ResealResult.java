package dev.confab;

import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What {@link Sealing#reseal} has done, and what is still not sealed to the present key. It holds no value. Immutable. */
public final class ResealResult {

    private final String prefix;
    private final String keyId;
    private final List<Value> rewritten;
    private final List<Value> skipped;
    private final List<Value> pending;

    ResealResult(String prefix, String keyId, List<Value> rewritten, List<Value> skipped, List<Value> pending) {
        this.prefix = prefix;
        this.keyId = keyId;
        this.rewritten = List.copyOf(rewritten);
        this.skipped = List.copyOf(skipped);
        this.pending = List.copyOf(pending);
    }

    /** A value that was not sealed to the present key. Immutable. */
    public static final class Value {

        private final String namespace;
        private final String key;
        private final Optional<String> keyId;
        private final String note;

        Value(String namespace, String key, Optional<String> keyId, String note) {
            this.namespace = namespace;
            this.key = key;
            this.keyId = keyId;
            this.note = note;
        }

        public String namespace() {
            return namespace;
        }

        public String key() {
            return key;
        }

        /** The id of the earlier key to which it was sealed; empty for plaintext. */
        public Optional<String> keyId() {
            return keyId;
        }

        /** For people: why it was left, and what to do. Empty if it was rewritten. */
        public String note() {
            return note;
        }

        @Override
        public String toString() {
            return namespace + " " + key + " (" + keyId.map(id -> "key " + id).orElse("plaintext") + ")"
                    + (note.isEmpty() ? "" : ": " + note);
        }
    }

    /** The id of the key to which the prefix was sealed at the end. */
    public String keyId() {
        return keyId;
    }

    /** The values that this call has written again. */
    public List<Value> rewritten() {
        return rewritten;
    }

    /** The present values that are still plaintext, or sealed to an earlier key. */
    public List<Value> skipped() {
        return skipped;
    }

    /** The values of either kind that may yet take effect: scheduled ones, those beneath a temporary value, and the candidates of rollouts. */
    public List<Value> pending() {
        return pending;
    }

    /** The ids of the earlier keys that readers still need. History, labels and backups need them even when this is empty. */
    public SortedSet<String> oldKeysNeeded() {
        NavigableSet<String> ids = new TreeSet<>();
        skipped.forEach(value -> value.keyId().ifPresent(ids::add));
        pending.forEach(value -> value.keyId().ifPresent(ids::add));
        return Collections.unmodifiableSortedSet(ids);
    }

    /** Whether nothing is {@link #skipped} or {@link #pending}. */
    public boolean isComplete() {
        return skipped.isEmpty() && pending.isEmpty();
    }

    /** Present if plaintext was encrypted: says that these secrets must be changed. */
    public Optional<String> warning() {
        long count = rewritten.stream().filter(value -> value.keyId().isEmpty()).count();
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        (count == 1 ? "1 value was" : count + " values were")
                                + " plaintext, which stays in the history, revision labels, logs and backups; change these secrets");
    }

    /** As {@link #toString}, and then a line for each value that is {@link #skipped} or {@link #pending}. */
    public String toText() {
        return this + "\n" + lines("skipped ", skipped) + lines("pending ", pending);
    }

    private static String lines(String word, List<Value> values) {
        return values.stream().map(value -> word + value + "\n").collect(Collectors.joining());
    }

    /** The counts, the old keys that are needed, and the {@link #warning}. */
    @Override
    public String toString() {
        return prefix + " resealed to " + keyId + ": " + rewritten.size() + " rewritten, " + skipped.size()
                + " skipped, " + pending.size() + " pending"
                + (oldKeysNeeded().isEmpty() ? "" : "; readers still need " + String.join(", ", oldKeysNeeded()))
                + warning().map(text -> "; " + text).orElse("");
    }
}
