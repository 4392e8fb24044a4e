package dev.confab.internal.api.message;

import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.emergency.OpenSteps;
import dev.confab.internal.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What would make the cluster equal to some files. */
public interface PlanMessages {

    /** All values and all rules of the namespaces that have a file of that kind. With {@code force}, the plan also undoes emergency steps. */
    record PlanBody(
            Map<String, Map<String, String>> values,
            Map<String, Map<String, String>> rules,
            Optional<String> in,
            boolean prune,
            boolean force) {

        public boolean covers(String namespace) {
            return ConfigDirectory.isIn(in.orElse(null), namespace);
        }
    }

    /** What to write, and what that rests on. It has only what changes, and no value that is not in the files. A plan file holds this. */
    record SavedPlan(
            String position,
            @Json.Required Map<String, NamespacePatch> namespaces,
            List<String> rollouts,
            List<String> aborts,
            Map<String, List<String>> leftToRollouts,
            List<String> leftTemporary) {

        /** The namespaces whose values or rules it changes. */
        public List<String> changing(Function<NamespacePatch, Map<String, ?>> part) {
            return namespaces.entrySet().stream()
                    .filter(entry -> !part.apply(entry.getValue()).isEmpty())
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /** Returns this plan without its orders. */
        public SavedPlan withoutOrders() {
            Map<String, NamespacePatch> patches = new TreeMap<>(namespaces);
            patches.replaceAll((name, patch) ->
                    new NamespacePatch(patch.values(), patch.rules(), Optional.empty(), patch.endedSteps()));
            return new SavedPlan(position, patches, rollouts, aborts, leftToRollouts, leftTemporary);
        }

        /** The new values of a namespace, with null for a key that is removed. */
        public Map<String, @Nullable String> values(String namespace) {
            NamespacePatch patch = namespaces.get(namespace);
            return patch == null ? new TreeMap<>() : patch.newValues();
        }
    }

    record PlanView(
            SavedPlan plan,
            List<String> leftAlone,
            List<String> schemasLeftAlone,
            List<String> abortedValues,
            List<String> warnings,
            List<String> refusals,
            Map<String, String> reordered,
            List<String> leftOff,
            List<String> leftRolledBack,
            List<String> endsSteps) {}

    /** Asks for the emergency steps of those namespaces, and of all at or below a path; {@code *} stands for everything. */
    record StepsBody(List<String> namespaces, Optional<String> in) {}

    /** Without the namespaces that have none. */
    record StepsView(Map<String, OpenSteps> namespaces, List<Rotation> rotations) {}

    /** A commit that wrote new secrets into a namespace, and the digests of the sealed texts that they replaced. */
    record Rotation(long revision, Instant time, String author, List<String> replaced) {}
}
