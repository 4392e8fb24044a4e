package dev.confab.internal.api.plan;

import dev.confab.internal.checks.FlagWarnings;
import dev.confab.internal.checks.OffFlags;
import dev.confab.sealing.PublicSealKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Warns of the flags that a plan switches on. Used for one plan. */
final class PlannedFlags {

    /** A flag that its file may switch on. */
    private record Risk(String namespace, String key, String what) {}

    private final List<Risk> risks = new ArrayList<>();

    /** @param restored what the expiries bring; a flag that gets its file's value from one is left to that */
    void consider(
            String namespace,
            Map<String, String> present,
            Map<String, Optional<String>> restored,
            Map<String, @Nullable String> changes) {
        for (String key : changes.keySet().stream().filter(FlagWarnings::isFlag).toList()) {
            String stored = present.get(key);
            String wanted = changes.get(key);
            if (stored == null || Optional.ofNullable(wanted).equals(restored.get(key))) {
                continue;
            }
            if (!OffFlags.switchesOn(key, stored, wanted)) {
                PublicSealKey.idOf(stored)
                        .ifPresent(id -> risks.add(
                                new Risk(namespace, key, "is sealed, so it may be off, and this plan changes it")));
            } else if (wanted == null) {
                risks.add(new Risk(namespace, key, "is off, and this plan removes it, which may switch it on"));
            } else {
                risks.add(new Risk(namespace, key, "is off, and this plan switches it on"));
            }
        }
    }

    /** Takes the final changes, since a flag may have been left to a rollout. */
    List<String> warnings(Map<String, Map<String, @Nullable String>> changes) {
        return risks.stream()
                .filter(risk -> changes.getOrDefault(risk.namespace(), Map.of()).containsKey(risk.key()))
                .map(risk -> risk.key() + " in " + risk.namespace() + " " + risk.what()
                        + "; if it must stay off, give it the value false in its file")
                .toList();
    }
}
