package dev.confab.internal.write;

import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The sealed keys that a write locks until it ends. Such a write may have to be made again, with another key or other stored
 * values, and must not then overwrite a later one. Guarded by its {@link WriteQueue}.
 */
final class KeyLock {

    /** In the place of a key: all of the namespace. No key is blank. */
    private static final String ALL_KEYS = "";

    private final Map<String, Set<String>> keys = new HashMap<>();

    /** It seals a prefix: until that is decided, no later write knows whether to encrypt. */
    private boolean isOfEverything;

    static KeyLock of(Command command, State state, Keyring keyring) {
        KeyLock lock = new KeyLock();
        for (Operation operation : Edits.operations(command)) {
            lock.isOfEverything |= SystemNamespaces.isSealRecord(operation.namespace());
        }
        if (SealedWrite.isConcerned(state, keyring, command)) {
            Edits.operations(command).forEach(each -> lock.add(each.namespace(), each.key(), state, keyring));
            Edits.assignments(command).forEach(each -> lock.add(each.namespace(), ALL_KEYS, state, keyring));
        }
        return lock;
    }

    private void add(String namespace, String key, State state, Keyring keyring) {
        String owner = Edits.owner(namespace);
        if (keyring.mustEncrypt(state.seals(), owner)) {
            boolean isAlone = owner.equals(namespace) && !state.schemaOf(owner).compares(key);
            keys.computeIfAbsent(owner, any -> new HashSet<>()).add(isAlone ? key : ALL_KEYS);
        }
    }

    /** Adds another lock to this one, unless they overlap. */
    boolean tryAdd(KeyLock other) {
        if (isOfEverything) {
            return false;
        }
        for (Map.Entry<String, Set<String>> each : other.keys.entrySet()) {
            if (overlaps(each.getKey(), each.getValue())) {
                return false;
            }
        }
        add(other);
        return true;
    }

    void add(KeyLock other) {
        isOfEverything |= other.isOfEverything;
        other.keys.forEach((namespace, some) ->
                keys.computeIfAbsent(namespace, any -> new HashSet<>()).addAll(some));
    }

    boolean isEmpty() {
        return !isOfEverything && keys.isEmpty();
    }

    private boolean overlaps(String namespace, Set<String> wanted) {
        Set<String> held = keys.get(namespace);
        return held != null
                && (held.contains(ALL_KEYS)
                        || wanted.contains(ALL_KEYS)
                        || wanted.stream().anyMatch(held::contains));
    }

    /** Takes back a lock that was added. */
    void remove(KeyLock other) {
        isOfEverything &= !other.isOfEverything;
        other.keys.forEach((namespace, some) -> keys.computeIfPresent(namespace, (any, held) -> {
            some.forEach(held::remove);
            return held.isEmpty() ? null : held;
        }));
    }
}
