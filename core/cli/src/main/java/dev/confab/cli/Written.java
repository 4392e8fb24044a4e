package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.model.Outcome;
import dev.confab.model.VersionedValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A write that was decided. Immutable.
 *
 * @param keys those that the command named, changed or not
 */
record Written(Collection<String> namespaces, Collection<String> keys, Outcome outcome) {

    /** Each revision takes one question to all nodes, and a node allows a hundred at a time. */
    static final int REVISIONS_MAX = 50;

    static Written keys(String namespace, Collection<String> keys, Outcome outcome) {
        return new Written(List.of(namespace), keys, outcome);
    }

    static Written in(Collection<String> namespaces, Outcome outcome) {
        return new Written(namespaces, List.of(), outcome);
    }

    /** Its commit and the commits that set its keys, newest first: a repeated import changes nothing, and may still be rejected. */
    List<Long> revisions(Confab confab) {
        Stream<Long> own = outcome instanceof Outcome.Committed ? Stream.of(outcome.revision()) : Stream.empty();
        Stream<Long> earlier = namespaces.stream()
                .map(confab::map)
                .flatMap(map -> keys.stream().flatMap(key -> map.versioned(key).stream()))
                .map(VersionedValue::revision)
                .filter(revision -> revision <= outcome.revision());
        return Stream.concat(own, earlier)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(REVISIONS_MAX)
                .toList();
    }
}
