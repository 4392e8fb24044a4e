package dev.confab.internal.usage;

import java.util.List;
import java.util.stream.Stream;

/**
 * The clients of which nodes hold reports. Immutable.
 *
 * @param all sorted by name, without those that have said goodbye
 * @param silentNodes those that hold reports, and did not answer
 */
public record Clients(List<KnownClient> all, List<String> silentNodes) {

    public static final Clients NONE = new Clients(List.of(), List.of());

    Clients withSilent(List<String> nodes) {
        return new Clients(
                all,
                Stream.concat(silentNodes.stream(), nodes.stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Those that are not silent. */
    public List<KnownClient> living() {
        return all.stream().filter(client -> !client.isSilent()).toList();
    }
}
