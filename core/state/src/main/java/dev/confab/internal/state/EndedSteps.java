package dev.confab.internal.state;

import dev.confab.internal.state.codec.Sha256;
import dev.confab.internal.text.Escapes;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.model.VersionedValue;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The marks of the emergency steps that a file has ended. A mark is the step's revision, and for a part of it a digest of that part's key.
 * Beside them are the marks of {@code flag off}, each of which counts while a key has the revision of its record.
 *
 * <p>They are stored as the order of a namespace below the file's, which has no keys. Voters let a writer assign that, make a commit
 * for it alone, and neither abort a rollout nor end an expiry for it. Pure.
 */
public final class EndedSteps {

    private static final String SUFFIX = "/.ended-steps";
    private static final Pattern MARK = Pattern.compile("\\d{1,18}(-[0-9a-f]{16})?");
    private static final String OFF = "off-";
    private static final int DIGEST_BYTES = 8;

    private EndedSteps() {}

    public static String markOf(long revision) {
        return Long.toString(revision);
    }

    public static String markOf(long revision, String key) {
        return revision + "-" + digestOf(key);
    }

    public static boolean has(State state, String namespace, String mark) {
        return state.namespace(storeOf(namespace)).value(mark) != null;
    }

    /** Whether that flag still has the revision of its {@code flag off}. */
    public static boolean isMarkedOff(State state, String namespace, String key) {
        Namespace store = state.namespace(storeOf(namespace));
        VersionedValue mark = store.size() == 0 ? null : store.lookup(OFF + digestOf(key));
        VersionedValue flag = state.namespace(namespace).lookup(key);
        return mark != null && flag != null && mark.revision() == flag.revision();
    }

    /** Sets or removes the mark of {@code flag off}. Its text changes unless it counts, so a repeated command commits nothing. */
    public static Operation markingOff(State state, String namespace, String key, boolean isOff) {
        String store = storeOf(namespace);
        String kept =
                isMarkedOff(state, namespace, key) ? state.namespace(store).value(OFF + digestOf(key)) : null;
        return isOff
                ? new Operation.Put(store, OFF + digestOf(key), kept != null ? kept : markOf(state.revision()))
                : new Operation.Remove(store, OFF + digestOf(key));
    }

    public static boolean isOffMark(Change change) {
        return change.key().startsWith(OFF) && ownerOf(change.namespace()) != null;
    }

    private static String digestOf(String key) {
        return HexFormat.of().formatHex(Sha256.digest().digest(key.getBytes(StandardCharsets.UTF_8)), 0, DIGEST_BYTES);
    }

    /** The namespace whose marks are stored in that one; null if it has none. */
    public static @Nullable String ownerOf(String stored) {
        return SystemNamespaces.isOrder(stored) && stored.endsWith(SUFFIX)
                ? SystemNamespaces.subject(stored.substring(0, stored.length() - SUFFIX.length()))
                : null;
    }

    /**
     * Adds those marks, and removes the ones whose commits have left the history and set no present value, and those of an ended
     * {@code flag off}. Empty if the name of the namespace leaves no room for the suffix; its files must still be written.
     *
     * @throws IllegalArgumentException if one is no mark
     */
    public static Optional<Assignment> adding(State state, String namespace, Collection<String> marks) {
        SortedMap<String, @Nullable String> changes = new TreeMap<>();
        long floor = CompactionRevisions.of(state, namespace);
        Set<Long> present = new HashSet<>();
        state.namespace(namespace).forEach((key, value) -> present.add(value.revision()));
        state.namespace(storeOf(namespace)).keys().stream()
                .filter(old ->
                        MARK.matcher(old).matches() && revisionOf(old) < floor && !present.contains(revisionOf(old)))
                .forEach(old -> changes.put(old, null));
        for (String mark : marks) {
            if (!MARK.matcher(mark).matches()) {
                throw new IllegalArgumentException("an ended emergency step must be named as a plan names it, was "
                        + Escapes.json(mark) + "; plan again");
            }
            changes.put(mark, "");
            present.remove(revisionOf(mark));
        }
        state.namespace(storeOf(namespace)).forEach((name, mark) -> {
            if (name.startsWith(OFF) && !present.contains(mark.revision())) {
                changes.put(name, null);
            }
        });
        long nameBytes = NameRules.utf8Bytes(namespace + SUFFIX);
        return Optional.of(new Assignment(storeOf(namespace), ImportMode.MERGE, changes))
                .filter(any -> nameBytes <= state.settings().limits().max(Limit.NAMESPACE_NAME_BYTES));
    }

    private static long revisionOf(String mark) {
        return Long.parseLong(mark.split("-", 2)[0]);
    }

    private static String storeOf(String namespace) {
        return SystemNamespaces.order(namespace + SUFFIX);
    }
}
