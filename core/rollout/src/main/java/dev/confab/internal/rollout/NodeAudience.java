package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.rollout.Audience;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which nodes belong to a rollout. The same on every node that has its record. */
public final class NodeAudience {

    private NodeAudience() {}

    /** Whether a step can include that node. Requests are served by all. */
    static boolean matches(Audience audience, Member node) {
        return runsApplication(node)
                && (audience.isForRequests()
                        || node.nodeMetadata()
                                .labels()
                                .entrySet()
                                .containsAll(audience.labels().entrySet()));
    }

    /** {@code confab node} has no application that could try a value. */
    private static boolean runsApplication(Member node) {
        return node.nodeMetadata().isApplication()
                && !"confab-node".equals(node.nodeMetadata().labels().get("program"));
    }

    /** Its label {@code application}. Nodes without one count as one application. */
    static String application(Member node) {
        return node.nodeMetadata().labels().getOrDefault("application", "");
    }

    /** Whether that node is to have the candidates now. */
    static boolean includes(RolloutRecord rollout, Member node) {
        String name = node.id().name();
        return matches(rollout.plan().audience(), node)
                && (rollout.isForRequests() || rollout.progress().admission().includes(name, rollout.position(name)));
    }

    /** Those of the nodes that are in an open rollout for nodes. */
    public static Set<PeerId> withCandidates(State state, Collection<MemberView> nodes) {
        return Rollouts.open(state).stream()
                .filter(rollout -> !rollout.isForRequests())
                .flatMap(rollout -> nodes.stream().map(MemberView::member).filter(node -> includes(rollout, node)))
                .map(Member::id)
                .collect(Collectors.toSet());
    }

    /** Why that node is not included, for people. */
    static String whyNot(RolloutRecord rollout, Member node, RolloutAccess access) {
        if (!matches(rollout.plan().audience(), node)) {
            return runsApplication(node)
                    ? "it is not among the " + rollout.plan().audience()
                    : node.nodeMetadata().isApplication() ? "it runs no application" : "it is a command";
        }
        // Only the leader knows the certificates and keys of other nodes.
        List<String> needed = new ArrayList<>();
        if (access.isEnforced()) {
            needed.add(access.right());
        }
        if (access.needsKey()) {
            needed.add(access.key());
        }
        return "no step has included it yet; readers come first, voters come last, and only a minority of them"
                + (needed.isEmpty() ? "" : "; steps choose among the nodes with " + String.join(" and ", needed));
    }
}
