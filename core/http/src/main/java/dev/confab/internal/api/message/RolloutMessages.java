package dev.confab.internal.api.message;

import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.json.Json;
import dev.confab.model.Finding;
import dev.confab.rollout.RolloutPhase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Rollouts. */
public interface RolloutMessages {

    record RolloutBody(
            Map<String, CandidatesBody> namespaces,
            List<String> steps,
            Optional<String> observe,
            boolean paused,
            boolean requests,
            Map<String, String> labels) {}

    record CandidatesBody(@Json.WithNulls Map<String, @Nullable String> values) {}

    record StartedRollout(
            String id,
            String position,
            List<String> plan,
            List<Finding> findings,
            List<RolloutNotice> abortedRollouts,
            List<RolloutNotice> openRollouts) {}

    /** What a writer has to know of a rollout in one of its namespaces. */
    record RolloutNotice(String id, List<String> namespaces, String author, String progress, String audience) {}

    record RolloutList(List<RolloutView> rollouts, Optional<List<AbortedCandidates>> aborted, Optional<String> next) {}

    record RolloutDifferences(List<DifferenceView> differences) {}

    /** What an aborted rollout tried in one namespace. */
    record AbortedCandidates(String rollout, String namespace, List<String> digests) {}

    record RolloutView(
            String id,
            List<String> namespaces,
            String author,
            String progress,
            String audience,
            RolloutPhase phase,
            long step,
            List<String> steps,
            Map<String, String> labels,
            long observationMillis,
            Instant started,
            String reason,
            long revision,
            String note,
            String summary,
            List<DifferenceView> differences,
            List<String> nodes,
            List<String> cutOffHolders,
            Map<String, String> otherNodes,
            @Json.Flag boolean fromPlan) {

        public RolloutNotice notice() {
            return new RolloutNotice(id, namespaces, author, progress, audience);
        }
    }

    record EvidenceView(
            Map<String, Long> wellMillis,
            Map<String, String> unwell,
            List<String> pending,
            List<String> silent,
            Optional<Map<String, String>> unseen,
            Optional<Map<String, List<String>>> unreadKeys,
            Optional<List<RolloutClient>> clients) {}

    /** A client of a rollout. The alias is its name in the note. */
    record RolloutClient(String alias, String name, String principal, boolean holder, String reason) {}
}
