package dev.confab.internal.rollout;

import dev.confab.gossip.membership.MemberState;
import dev.confab.history.Comparison;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.history.Comparisons;
import dev.confab.internal.history.NamespaceContent;
import dev.confab.internal.replica.ReadableState;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.RolloutCommands;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.RolloutException;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes rollouts by what this node knows; asks nobody. Thread-safe. */
public record RolloutStatuses(
        Replica replica, ReadableState opened, Gossip gossip, CandidateTrials trials, OwnRollouts own) {

    private static final String NOT_HERE = "this node does not have it: ";

    /** At most so many: the open ones, then the ended ones, each with the latest change first. */
    public List<RolloutStatus> latest(int max) {
        return latest(max, status -> status);
    }

    /** As {@link #latest(int)}, but keeps only a summary of each: a status holds all values of its rollout. */
    public <T> List<T> latest(int max, Function<RolloutStatus, T> summary) {
        State state = replica.state();
        return Stream.concat(Rollouts.open(state).stream(), Rollouts.ended(state).stream())
                .sorted(Comparator.comparing(
                                (RolloutRecord each) -> each.progress().phase().isOpen())
                        .thenComparingLong(RolloutRecord::revision)
                        .reversed())
                .limit(max)
                .map(rollout -> summary.apply(status(state, rollout)))
                .toList();
    }

    /** Throws a {@link RolloutException} if there is none of that id. */
    public RolloutStatus of(String id) {
        State state = replica.state();
        return status(state, require(state, id));
    }

    /** As {@link #of}, without what the nodes have. */
    public RolloutRecord recordOf(String id) {
        return require(replica.state(), id);
    }

    /** The record that a status of this class describes. */
    public static RolloutRecord recordOf(RolloutStatus status) {
        return ((KnownRollout) status).rollout();
    }

    static RolloutRecord require(State state, String id) {
        return Rollouts.find(state, id).orElseThrow(() -> new RolloutException(RolloutCommands.unknown(id)));
    }

    /** The open ones that have a candidate for that key in one of the namespaces. */
    public List<RolloutStatus> ofKey(State stable, List<String> namespaces, String key) {
        return namespaces.stream()
                .filter(name -> !stable.namespace(SystemNamespaces.candidates(name))
                        .spellings(KeyGroups.uniform(key))
                        .isEmpty())
                .flatMap(name -> Rollouts.openIn(stable, name).stream())
                .distinct()
                .map(rollout -> status(stable, rollout))
                .toList();
    }

    /** The living nodes that are to have its candidates. */
    List<MemberView> included(RolloutRecord rollout) {
        return gossip.applications().stream()
                .filter(node -> rollout.progress().phase().isOpen() && NodeAudience.includes(rollout, node.member()))
                .toList();
    }

    private RolloutStatus status(State state, RolloutRecord rollout) {
        SortedMap<String, Comparison> changes = new TreeMap<>();
        SortedMap<String, String> others = new TreeMap<>();
        if (!rollout.progress().phase().isOpen()) {
            return new KnownRollout(rollout, changes, List.of(), others, false, "", cutOffHolders(rollout));
        }
        State values = withPlaintext(state, rollout.id());
        rollout.namespaces().forEach(name -> changes.put(name, changes(values, name, rollout.id())));
        RolloutAccess access = own.access(state, rollout);
        gossip.applications().stream()
                .map(MemberView::member)
                .filter(node -> !NodeAudience.includes(rollout, node))
                .forEach(node -> others.put(node.id().name(), NodeAudience.whyNot(rollout, node, access)));
        own.missingKey(state, rollout).ifPresent(why -> others.put(own.node().name(), why));
        if (access.isEnforced()) {
            own.missingGrant(state, rollout)
                    .ifPresent(why -> others.put(own.node().name(), why));
        }
        List<String> nodes = included(rollout).stream()
                .map(node -> node.member().id().name())
                .filter(name -> !others.containsKey(name))
                .sorted()
                .toList();
        return new KnownRollout(
                rollout,
                changes,
                nodes,
                others,
                trials.find(rollout.id()).filter(Trial::isShown).isPresent(),
                localState(state, rollout),
                List.of());
    }

    private List<String> cutOffHolders(RolloutRecord rollout) {
        if (rollout.progress().phase() != RolloutPhase.ABORTED) {
            return List.of();
        }
        Duration sinceStart = Duration.between(rollout.started(), Instant.now());
        return gossip.members().values().stream()
                .filter(node ->
                        hasFallenSilentWithin(node, sinceStart) && node.head().revision() < rollout.revision())
                .map(MemberView::member)
                .filter(node -> NodeAudience.includes(rollout, node))
                .map(node -> node.id().name())
                .sorted()
                .toList();
    }

    private static boolean hasFallenSilentWithin(MemberView node, Duration time) {
        MemberState state = node.member().state();
        return state == MemberState.SUSPECT
                || (state == MemberState.DEAD
                        && Duration.ofNanos(System.nanoTime() - node.goneNanos())
                                        .compareTo(time)
                                < 0);
    }

    /** A status is also made on the node loop, so it decrypts nothing itself. The opened state may not have that rollout yet. */
    private State withPlaintext(State stored, String id) {
        State shown = opened.state().stable();
        return !stored.seals().isEmpty() && Rollouts.findOpen(shown, id).isPresent() ? shown : stored;
    }

    /** The stable values of that namespace against the candidates of the open rollout, as that state has them. */
    public static Comparison changes(State state, String namespace, String id) {
        Map<String, String> before = new HashMap<>();
        Map<String, String> after = new HashMap<>();
        Rollouts.candidates(state, namespace).forEach((key, candidate) -> {
            state.namespace(namespace).get(key).ifPresent(stable -> before.put(key, stable.value()));
            Optional.ofNullable(candidate).ifPresent(value -> after.put(key, value));
        });
        Comparison changes =
                Comparison.of(namespace + "@" + state.revision(), before, namespace + " (rollout " + id + ")", after);
        return Comparisons.withSealed(
                changes.added().isEmpty() ? changes : withPlacesOfAdded(changes, NamespaceContent.of(state, namespace)),
                state.seals().covers(namespace));
    }

    /** Goes through all keys of the namespace. A rollout moves no key that exists. */
    private static Comparison withPlacesOfAdded(Comparison changes, NamespaceContent stable) {
        Map<String, @Nullable VersionedValue> candidates = new HashMap<>();
        changes.removed().keySet().forEach(key -> candidates.put(key, null));
        changes.added().forEach((key, value) -> candidates.put(key, new VersionedValue(value, 1, 1)));
        NamespaceContent promoted = new NamespaceContent(stable.values().with(candidates), stable.order(), null);
        return Comparisons.withEffects(changes, stable, promoted);
    }

    private String localState(State state, RolloutRecord rollout) {
        return own.missingKey(state, rollout)
                .map(why -> NOT_HERE + why)
                .or(() -> own.missingGrant(state, rollout)
                        .map(why ->
                                own.isPermitted(state, rollout) ? trialState(rollout) + "; " + why : NOT_HERE + why))
                .orElseGet(() -> trialState(rollout));
    }

    private String trialState(RolloutRecord rollout) {
        Trial trial = trials.find(rollout.id()).orElse(null);
        if (!NodeAudience.includes(rollout, gossip.self())) {
            return NOT_HERE + NodeAudience.whyNot(rollout, gossip.self(), RolloutAccess.OFF);
        } else if (trial == null || trial.phase() == Trial.Phase.WAITING) {
            return "this node is about to take it";
        } else if (!trial.isShown()) {
            return "this node gave it up: " + trial.fault();
        }
        return (rollout.isForRequests()
                        ? "this node gives it to the requests of the step"
                        : "this node has it: the step includes it")
                + (trial.fault().isEmpty() ? "" : "; but " + trial.fault());
    }
}
