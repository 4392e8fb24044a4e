package dev.confab.internal.emergency;

import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.emergency.OpenSteps.Writer;
import dev.confab.internal.state.codec.Sha256;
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

    /** A rollback that changed this value, and collects what it was since the target. */
    private record Hold(
            long target,
            String key,
            Set<Long> free,
            Set<String> seen,
            Map<String, Boolean> isLastHeld,
            List<Taken> taken) {}

    void undo(String key, Optional<String> oldText) {
        String newText = oldText.isPresent() ? texts.put(key, oldText.get()) : texts.remove(key);
        hash += hash(key, oldText) - hash(key, Optional.ofNullable(newText));
    }

    private static long hash(String key, Optional<String> text) {
        return text.map(value -> (key.length() + ":" + key + value).getBytes(StandardCharsets.UTF_8))
                .map(bytes -> ByteBuffer.wrap(Sha256.digest().digest(bytes)).getLong())
                .orElse(0L);
    }

    void markWritten() {
        written.add(hash);
    }

    boolean isWrittenAgain() {
        return written.contains(hash);
    }

    /** Call it before the rollback is undone. From then on, {@link #offer} adds to that list. */
    void hold(long target, String key, List<Taken> taken) {
        Set<Long> free = new HashSet<>(written);
        free.add(hash);
        holds.add(new Hold(target, key, free, new HashSet<>(), new HashMap<>(), taken));
    }

    /** Gives the texts to the rollbacks that went back to before their writer; without a writer, to all that lack their target. */
    void offer(Optional<Writer> writer) {
        holds.removeIf(
                hold -> writer.filter(known -> known.revision() <= hold.target).isPresent());
        for (Hold hold : holds) {
            boolean isHeld = !hold.free.contains(hash);
            String origin = writer.map(Writer::origin).orElse("");
            boolean isLastHeld = hold.isLastHeld.computeIfAbsent(origin, any -> isHeld);
            if (isHeld && hold.seen.add(hash + " " + origin)) {
                hold.taken.add(new Taken(
                        hold.key,
                        Map.copyOf(texts),
                        Optional.empty(),
                        isLastHeld ? writer : writer.map(Writer::withoutMixture)));
            }
        }
    }
}
