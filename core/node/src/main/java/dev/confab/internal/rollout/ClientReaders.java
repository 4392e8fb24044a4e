package dev.confab.internal.rollout;

import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.ClientSurvey;
import dev.confab.internal.usage.KnownClient;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What clients mean for a rollout. They never have candidates, so a key that only they read cannot be tried. Immutable. */
record ClientReaders(RolloutKeys keys, ClientSurvey.Result found) {

    /** The notice at the start of the rollout; empty if no client has one of its namespaces. */
    Optional<String> notice() {
        List<String> names = concerned().stream().map(KnownClient::name).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("clients get the values only at the promotion: " + NameList.of(names));
    }

    /** Why the rollout has to pause if no node reads the keys with those numbers; empty if no client reads them either. */
    Optional<String> untried(BitSet unread) {
        BitSet untried = new BitSet();
        List<String> names = new ArrayList<>();
        for (List<KnownClient> group : KnownClient.alike(concerned())) {
            BitSet read = keys.matching(group.get(0)::reads);
            read.and(unread);
            if (!read.isEmpty()) {
                untried.or(read);
                group.forEach(client -> names.add(client.name()));
            }
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("only clients read " + keys.describe(untried) + ", and they cannot try candidates: "
                        + NameList.of(names)
                        + "; run one instance of that application as a node and resume, or promote it by hand");
    }

    /** Why it is unknown whether a client reads the keys of those numbers; empty if it is known. */
    Optional<String> unknown(BitSet unread) {
        return unread.isEmpty() || found.silentNodes().isEmpty()
                ? Optional.empty()
                : Optional.of("these nodes do not say what their clients read: " + NameList.of(found.silentNodes()));
    }

    private List<KnownClient> concerned() {
        return found.clients().stream()
                .filter(client -> !Collections.disjoint(
                        client.layers(), keys.byNamespace().keySet()))
                .toList();
    }
}
