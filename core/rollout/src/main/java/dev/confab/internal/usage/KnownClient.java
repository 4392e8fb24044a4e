package dev.confab.internal.usage;

import dev.confab.internal.usage.HidingSurvey.HiddenKey;
import dev.confab.model.Token;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A client, by the latest report that any node has of it. Immutable.
 *
 * @param name differs from those of the other clients in its survey
 * @param tokenId of its client token; empty for another kind
 * @param age of the report
 * @param keys empty unless the survey asked for them
 */
public record KnownClient(
        String name,
        String principal,
        String tokenId,
        Duration age,
        Token received,
        Token finished,
        ClientSummary summary,
        ClientKeys keys) {

    /** Follows the name of a client in a list of nodes. A node's name cannot contain a space. */
    public static final String SUFFIX = " (client)";

    /** Whether it sleeps, is cut off, or has ended without a goodbye. */
    public boolean isSilent() {
        return age.compareTo(ClientReports.SILENT_AFTER) > 0;
    }

    public List<String> layers() {
        return summary.layers();
    }

    /** As {@link dev.confab.rollout.Usage} names it. */
    public String application() {
        return summary.application().isEmpty() ? name : summary.application();
    }

    /** Returns a test of whether a change of a key in that namespace reaches a setting, a bean, or a listener that names it. */
    public Predicate<String> reads(String namespace) {
        Set<String> hidden = new HashSet<>();
        keys.hidden().stream().filter(one -> one.namespace().equals(namespace)).forEach(one -> hidden.add(one.key()));
        KeyReads reads = keyReads(namespace);
        return key -> reads.binds(key) && !hidden.contains(key);
    }

    /** Groups the clients that have reported the same, so that each group is examined once. */
    public static Collection<List<KnownClient>> alike(List<KnownClient> clients) {
        return clients.stream()
                .collect(Collectors.groupingBy(
                        client -> List.of(client.keys, client.summary), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    KeyReads keyReads(String namespace) {
        return keys.reads(layers().indexOf(namespace));
    }

    List<HiddenKey> hidden(Predicate<HiddenKey> isAsked) {
        return inLayers(keys.hidden(), isAsked);
    }

    List<HiddenKey> overSealed(Predicate<HiddenKey> isAsked) {
        return inLayers(keys.overSealed(), isAsked);
    }

    /** Takes each key once, or a report could make an answer of any size from one stored key. */
    private List<HiddenKey> inLayers(Collection<HiddenKey> reported, Predicate<HiddenKey> isAsked) {
        Set<List<String>> seen = new HashSet<>();
        return reported.stream()
                .filter(one -> layers().contains(one.namespace()) && isAsked.test(one))
                .filter(one -> seen.add(List.of(one.namespace(), one.key())))
                .toList();
    }
}
