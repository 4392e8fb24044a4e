package dev.confab.internal.api.plan;

import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import java.util.Optional;
import java.util.stream.Stream;

/** The value that an open rollout brings to a key; empty for a removal. Immutable. */
record Candidate(String namespace, String key, Optional<String> value) {

    static Stream<Candidate> of(RolloutView rollout) {
        return rollout.differences().stream()
                .flatMap(in -> in.changes().stream()
                        .map(change -> new Candidate(in.namespace(), change.key(), change.after())));
    }

    String name() {
        return namespace + ":" + key;
    }
}
