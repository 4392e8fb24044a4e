package dev.confab.internal.state;

import dev.confab.access.Grant;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.text.Escapes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Compares the grants, mode and seals of two states, and pending changes of them, which only a forged state has. Pure. */
public final class PermissionChanges {

    private static final String ABSENT = "none";

    private PermissionChanges() {}

    /** Returns one line for each difference. The list is never cut, because a forger could hide a grant behind many others. */
    public static List<String> between(State before, State after) {
        Map<String, String> old = permissions(before);
        Map<String, String> now = permissions(after);
        return Stream.concat(old.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(old.get(name), now.get(name)))
                .sorted()
                .map(name -> Escapes.line(
                        name + ": " + old.getOrDefault(name, ABSENT) + " -> " + now.getOrDefault(name, ABSENT)))
                .toList();
    }

    private static Map<String, String> permissions(State state) {
        Map<String, String> all = new HashMap<>();
        Grants grants = Grants.of(state);
        all.put("mode", grants.mode().name());
        for (Grant grant : grants.all()) {
            all.put(
                    "grant for " + Escapes.json(grant.principal()) + " on " + grant.namespace(),
                    grant.right().name());
        }
        grants.exactReads()
                .forEach(read -> all.put(
                        "exact read for " + Escapes.json(read.principal()) + " on " + read.namespace(), "READ"));
        state.census().quotas().forEach((prefix, quota) -> all.put("quota of " + prefix, quota.toString()));
        state.seals().all().forEach(seal -> all.put("public key of sealed " + seal.prefix(), seal.publicKey()));
        for (Change planted : PlantedRecords.removals(state)) {
            if (!Grants.isStoredIn(planted.namespace()) && !SystemNamespaces.isSealRecord(planted.namespace())) {
                all.put("forged pending change " + planted.key() + " in " + planted.namespace(), "present");
            }
        }
        return all;
    }
}
