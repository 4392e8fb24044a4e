package dev.confab.internal.api.message;

import dev.confab.internal.json.Json;
import dev.confab.schema.Violation;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The present values and rules. */
public interface ValueMessages {

    /** The keys of a list and their values, in the order of their indexes. */
    record ListView(
            String namespace, String name, @Json.Flag boolean sealed, Map<String, String> values) {}

    record KeyView(
            String namespace,
            String key,
            String value,
            long version,
            long revision,
            @Json.Flag boolean sealed) {}

    record NamespaceView(
            String namespace,
            @Json.Flag boolean sealed,
            @Json.Flag boolean ordered,
            Map<String, String> values) {

        /** A sorted map unless they have an order. */
        public Map<String, String> valuesInOrder() {
            return ordered ? values : new TreeMap<>(values);
        }
    }

    record NamespacePage(List<ListedNamespace> namespaces, Optional<String> next) {}

    record ListedNamespace(
            String namespace,
            long keys,
            @Json.Flag boolean sealed,
            @Json.Flag boolean ordered,
            Optional<Map<String, String>> values,
            Optional<Map<String, String>> rules) {

        public Contents contents() {
            Map<String, String> all = values.orElse(Map.of());
            return new Contents(sealed, ordered ? all : new TreeMap<>(all), rules.orElse(Map.of()));
        }
    }

    /** The stored values and rules of a namespace. The values are a sorted map unless they have an order. */
    record Contents(boolean isSealed, Map<String, String> values, Map<String, String> rules) {

        public static final Contents NONE = new Contents(false, Collections.emptySortedMap(), Map.of());

        public Contents withoutProposals() {
            return new Contents(isSealed, ProposalKeys.without(values), rules);
        }
    }

    record LayersView(String namespace, List<String> layers, List<String> sealedLayers, Map<String, String> values) {}

    record OriginsView(String namespace, List<String> layers, List<String> sealedLayers, Map<String, KeyOrigin> keys) {}

    record KeyOrigin(Optional<String> from, Optional<String> usedSpelling, List<LayerValue> layers) {

        public boolean uses(LayerValue value) {
            return from.equals(Optional.of(value.layer()));
        }
    }

    record LayerValue(String layer, String value, long revision) {}

    record SchemaView(String namespace, Map<String, String> rules, List<ViolationView> breaches) {}

    record ViolationView(String namespace, String key, String rule, String expected, String found) {

        public static List<ViolationView> of(List<Violation> all) {
            return all.stream()
                    .map(one -> new ViolationView(one.namespace(), one.key(), one.rule(), one.expected(), one.came()))
                    .toList();
        }

        public Violation toViolation() {
            return new Violation(namespace, key, rule, expected, found);
        }
    }

    record PendingList(List<PendingView> pending, Optional<String> next) {}

    /** A temporary value, which has a key, or a scheduled change, which has changes. */
    record PendingView(
            String id,
            Instant due,
            long revision,
            String author,
            String node,
            String reason,
            List<String> namespaces,
            Optional<String> namespace,
            Optional<String> key,
            Optional<String> restores,
            @Json.Flag boolean sealed,
            Optional<List<String>> changes,
            Optional<ScheduleDetails> details) {}

    /**
     * What a scheduled change is to write, as far as the caller may read it.
     *
     * @param partial whether it also changes namespaces that the caller may not read
     * @param dropReason why the voters will drop it if nobody writes before
     */
    record ScheduleDetails(
            List<ScheduledWrite> writes, @Json.Flag boolean partial, Optional<String> dropReason) {}

    /** A removal has no value. */
    record ScheduledWrite(String namespace, String key, Optional<String> value, Optional<Long> expiresAfterMillis) {}

    record SearchBody(
            String text,
            Optional<String> in,
            @Json.Flag boolean onlyKeys,
            @Json.Flag boolean onlyValues) {}

    record SearchPage(List<SearchMatch> matches, long namespaces, long unsearched, Optional<String> next) {}

    record SearchMatch(
            String namespace,
            String key,
            String value,
            @Json.Flag boolean sealed) {}
}
