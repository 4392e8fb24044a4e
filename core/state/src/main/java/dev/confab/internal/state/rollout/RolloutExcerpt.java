package dev.confab.internal.state.rollout;

import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The open rollouts as one client gets them: the candidates of its layers, and for each rollout a record that says only whether and how
 * the client is to try them. Authors, notes, names and other namespaces are left out. Immutable.
 */
public final class RolloutExcerpt {

    /** The {@link #tag} without any rollout. */
    public static final String NO_TAG = "none";

    private static final int TAG_BYTES = 12;
    private static final Cause NO_CAUSE = new Cause("unknown", "unknown", "");

    private final Map<String, Namespace> parts = new HashMap<>();
    private final String tag;

    /** @param includesClient whether the present step of a rollout includes the client */
    public RolloutExcerpt(
            State state, List<String> layers, List<RolloutRecord> rollouts, Predicate<RolloutRecord> includesClient) {
        Map<String, VersionedValue> texts = new HashMap<>();
        for (RolloutRecord rollout : rollouts) {
            RolloutRecord reduced = reduced(rollout, layers, includesClient.test(rollout));
            texts.put(rollout.id(), new VersionedValue(RolloutText.of(reduced), 1, rollout.revision()));
            reduced.namespaces().stream()
                    .map(SystemNamespaces::candidates)
                    .forEach(name -> parts.put(name, state.namespace(name)));
        }
        Namespace records = Namespace.of(texts);
        if (!texts.isEmpty()) {
            parts.put(SystemNamespaces.ROLLOUTS, records);
        }
        this.tag = tagOf(records);
    }

    private static RolloutRecord reduced(RolloutRecord rollout, List<String> layers, boolean isIncluded) {
        RolloutPlan plan = rollout.plan();
        RolloutProgress progress = rollout.progress().in(RolloutPhase.RUNNING, "");
        if (!rollout.isForRequests() || !isIncluded) {
            plan = new RolloutPlan(Audience.nodes(), List.of(Step.percent(100)), plan.observation());
            progress = progress.at(1, Admission.ofShare(isIncluded ? AudienceHash.POSITIONS : 0));
        }
        List<String> namespaces =
                rollout.namespaces().stream().filter(layers::contains).toList();
        return new RolloutRecord(rollout.id(), rollout.revision(), Instant.EPOCH, NO_CAUSE, plan, namespaces, progress);
    }

    /** The reserved namespaces to add to the client's excerpt. */
    public Map<String, Namespace> parts() {
        return Collections.unmodifiableMap(parts);
    }

    public static boolean isPart(String namespace) {
        return namespace.equals(SystemNamespaces.ROLLOUTS) || SystemNamespaces.isCandidates(namespace);
    }

    /** Changes whenever the client needs the parts again. The candidates of a rollout never change, so it covers only the records. */
    public String tag() {
        return tag;
    }

    /** The {@link #tag} of the parts in a client's state. */
    public static String tagOf(State excerpt) {
        return tagOf(excerpt.namespace(SystemNamespaces.ROLLOUTS));
    }

    private static String tagOf(Namespace records) {
        if (records.size() == 0) {
            return NO_TAG;
        }
        byte[] hash = Sha256.digest().digest(records.toMap().toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, TAG_BYTES);
    }
}
