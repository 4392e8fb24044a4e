package dev.confab.cli.notify;

import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.history.AuditChange;
import dev.confab.internal.api.message.BrowseMessages.ActivityView;
import dev.confab.internal.api.message.BrowseMessages.RightView;
import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.api.message.NodeMessages.HeadView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.RolloutMessages.RolloutDifferences;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.JsonObject;
import dev.confab.model.Token;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads the history that the token may see. Each request names the position of the last answer, so it fails if the cluster was restored
 * since {@link #head}. Confined to one thread.
 */
final class HistoryClient {

    private static final Duration WAIT = Duration.ofSeconds(20);

    private ClusterClient cluster;

    HistoryClient(ClusterClient cluster) {
        this.cluster = cluster;
    }

    void findLiveNode() {
        cluster = cluster.orLiveNode();
    }

    /** Fails without a leader, so a node that was left behind by a recovery cannot pass for a restored one. */
    HeadView head() {
        return cluster.send(ApiRequest.get("head").with("sync", true), HeadView.class);
    }

    /** Waits for the commits from before the node joined, and returns whether no more will come. */
    boolean awaitHistory() {
        return cluster.send(ApiRequest.get("head").with("history", true), HeadView.class)
                .history()
                .orElse(true);
    }

    /** Asks for a namespace below the prefix, which an exact read does not cover. */
    boolean mayRead(String prefix) {
        return cluster.send(
                        ApiRequest.get("rights").with("right", "READ").with("namespace", prefix + "/-"),
                        RightView.class)
                .missing()
                .isEmpty();
    }

    /** Waits for a commit that may concern the token. If none comes in time, returns the revision up to which there is none. */
    Optional<Long> awaitActivity(Token after) {
        Response answer =
                cluster.exchange(ApiRequest.get("activity").with("after", after).with("wait", WAIT));
        ActivityView activity = JsonObject.parse(answer.text()).as(ActivityView.class);
        return activity.changed() || !"ready".equals(answer.headers().get("Confab-Connection"))
                ? Optional.empty()
                : Optional.of(Token.parse(activity.position()).revision());
    }

    /** Empty if the rollout has ended so long ago that the node has forgotten it. */
    List<AuditChange> candidates(String rollout) {
        try {
            ApiRequest request = ApiRequest.get("rollouts", rollout, "differences");
            return cluster.send(request, RolloutDifferences.class).differences().stream()
                    .flatMap(all -> all.changes().stream()
                            .map(one -> new AuditChange(
                                    "candidate", all.namespace(), one.key(), one.before(), one.after())))
                    .toList();
        } catch (Problem e) {
            if (e.type() == Problem.Type.NOT_FOUND || e.type() == Problem.Type.HISTORY_GONE) {
                return List.of();
            }
            throw e;
        }
    }

    /** Without {@code in}, which can neither name the proposals too, nor find the commits that a busy namespace has dropped. */
    AuditView page(long since, long upTo, long commits) {
        ApiRequest request = ApiRequest.get("history")
                .with("since", since)
                .with("upTo", upTo)
                .with("last", commits)
                .with("pageBytes", ClusterClient.PAGE_BYTES);
        return cluster.send(request, AuditView.class);
    }
}
