package dev.confab.internal.api;

import dev.confab.internal.state.KeyGroups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The nodes and clients that reject stored rules. Their reasons are left out, since those may quote any value. Immutable. */
final class FlagRejections {

    private record Stored(String uniformKey, long revision) {}

    private final Map<Stored, Set<String>> names = new HashMap<>();

    /** Asks all nodes, and waits for their answers. */
    FlagRejections(Call call) {
        call.node().surveys().rejections().join().forEach((application, rejections) -> {
            if (application.client().map(call::maySee).orElse(true)) {
                rejections
                        .first()
                        .forEach(one -> names.computeIfAbsent(
                                        new Stored(KeyGroups.uniform(one.key()), one.revision()),
                                        first -> new TreeSet<>())
                                .add(application.name()));
            }
        });
    }

    List<String> of(String key, long revision) {
        return List.copyOf(names.getOrDefault(new Stored(KeyGroups.uniform(key), revision), Set.of()));
    }
}
