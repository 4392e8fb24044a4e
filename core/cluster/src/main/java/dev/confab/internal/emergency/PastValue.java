package dev.confab.internal.emergency;

import dev.confab.internal.emergency.OpenSteps.Step;
import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.emergency.OpenSteps.Writer;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.internal.state.seal.SealedText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One value, a key in all its spellings or a list, while a {@link StepWalk} takes it back through the history. Used by one thread. */
final class PastValue {

    /** As they were before the oldest commit that was read. */
    final Map<String, String> texts = new TreeMap<>();

    /** A later commit has switched the flag on. */
    boolean isSwitchedOn;

    /** A later commit has given it another sealed text, other than by sealing it again. Such a flag may be on. */
    boolean isSealedAnew;

    /** What later commits wrote for good. Whoever writes a value again has overruled the steps that took it away. */
    private final Set<Long> written = new HashSet<>();

    private final List<Hold> holds = new ArrayList<>();

    /** Stands for the texts: the sum of their hashes, less that of the present ones. So a long list costs only its changes. */
    private long hash;

    /** The same by uniform keys and without the offset, while a rollback holds it. */
    private long digest;

    /** A rollback that changed this value, and collects what it was since the target. */
    private final class Hold {
        final Step step;
        final long target;
        final String key;
        final Set<Long> free = new HashSet<>(written);
        final Set<String> seen = new HashSet<>();
        final Map<String, Boolean> isLastHeldByOrigin = new HashMap<>();
        boolean hasLast;

        Hold(Step step, long target, String key) {
            this.step = step;
            this.target = target;
            this.key = key;
            free.add(hash);
        }

        void add(Optional<Writer> writer) {
            boolean isHeld = !free.contains(hash);
            String origin = writer.map(Writer::origin).orElse("");
            Optional<Writer> by = isLastHeldByOrigin.computeIfAbsent(origin, any -> isHeld)
                    ? writer
                    : writer.map(Writer::withoutMixture);
            if (!isHeld || !seen.add(hash + " " + origin)) {
                return;
            }
            boolean isLast = !hasLast && by.map(Writer::mayMix).orElse(true);
            hasLast |= isLast;
            (isLast ? step.taken() : step.earlier())
                    .add(
                            isLast || texts.values().stream().anyMatch(SealedText::isSealed)
                                    ? new Taken(key, Map.copyOf(texts), Optional.empty(), by, Optional.empty())
                                    : new Taken(
                                            key,
                                            Map.of(),
                                            Optional.empty(),
                                            by,
                                            Optional.of(Long.toHexString(digest))));
        }
    }

    /** What {@link Taken#digest} has for those values, in any spelling. */
    static long digestOf(Map<String, String> values) {
        return values.entrySet().stream()
                .mapToLong(value -> hash(KeyGroups.uniform(value.getKey()), value.getValue()))
                .sum();
    }

    void undo(String key, @Nullable String oldText) {
        String newText = oldText != null ? texts.put(key, oldText) : texts.remove(key);
        hash += hash(key, oldText) - hash(key, newText);
        if (!holds.isEmpty()) {
            digest += hash(KeyGroups.uniform(key), oldText) - hash(KeyGroups.uniform(key), newText);
        }
    }

    private static long hash(String key, @Nullable String text) {
        return text == null
                ? 0
                : ByteBuffer.wrap(Sha256.digest()
                                .digest((key.length() + ":" + key + text).getBytes(StandardCharsets.UTF_8)))
                        .getLong();
    }

    void markWritten() {
        written.add(hash);
    }

    boolean isWrittenAgain() {
        return written.contains(hash);
    }

    /** Call it before the rollback is undone. From then on, {@link #offer} adds to that step. */
    void hold(Step rollback, long target, String key) {
        digest = digestOf(texts);
        holds.add(new Hold(rollback, target, key));
    }

    /** Gives the texts to the rollbacks that went back to before their writer; without a writer, to all that lack their target. */
    void offer(Optional<Writer> writer) {
        holds.removeIf(
                hold -> writer.filter(known -> known.revision() <= hold.target).isPresent());
        holds.forEach(hold -> hold.add(writer));
    }
}
