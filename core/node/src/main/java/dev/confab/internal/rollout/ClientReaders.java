package dev.confab.internal.rollout;

import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.Clients;
import dev.confab.internal.usage.KnownClient;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What clients mean for a rollout. They never have candidates, so a key that only they read cannot be tried. Immutable. */
record ClientReaders(RolloutKeys keys, Clients found) {

    /** The notice at the start; empty if no client has one of the namespaces. It only counts, since any reader may ask for a dry run. */
    Optional<String> notice() {
        int count = concerned().size();
        return count == 0
                ? Optional.empty()
                : Optional.of("clients get the values only at the promotion: " + count + " now");
    }

    /**
     * Why the rollout has to pause if no node reads the keys with those numbers; empty if no client reads them either. It names no client,
     * since it is stored with the rollout, where other teams read it.
     */
    Optional<String> untried(BitSet unread) {
        BitSet untried = new BitSet();
        KnownClient.alike(concerned()).forEach(group -> untried.or(keys.matching(group.get(0)::reads)));
        untried.and(unread);
        return untried.isEmpty()
                ? Optional.empty()
                : Optional.of("only clients read " + keys.describe(untried) + ", and they cannot try candidates"
                        + "; run one instance of their application as a node and resume, or promote it by hand");
    }

    /** Why it is unknown whether a client reads the keys of those numbers; empty if it is known. */
    Optional<String> unknown(BitSet unread) {
        return unread.isEmpty() || found.silentNodes().isEmpty()
                ? Optional.empty()
                : Optional.of("these nodes do not say what their clients read: " + NameList.of(found.silentNodes()));
    }

    private List<KnownClient> concerned() {
        return found.all().stream()
                .filter(client -> !Collections.disjoint(
                        client.layers(), keys.byNamespace().keySet()))
                .toList();
    }
}
