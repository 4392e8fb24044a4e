package dev.confab.internal.rollout;

import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.usage.Clients;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.testing.TestSealKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One rollout of two keys in virtual time: the state machine, a judge on each voter, and nodes that answer as a test says. */
final class SimulatedRollout {

    static final int OBSERVED_SECONDS = 60;
    static final long SECOND = 1_000_000_000;

    static final KeyUse READS_BOTH = reads(0b11);

    /** Of a node with a listener on the whole namespace. */
    static final KeyUse LISTENS = new KeyUse(READS_BOTH.reached(), new BitSet(), new BitSet());

    final Client client;
    final RolloutKeys keys;
    final Map<PeerId, Member> nodes = new TreeMap<>();
    final List<PeerId> voters = new ArrayList<>();
    final Set<PeerId> silent = new HashSet<>();
    final Set<PeerId> withDisk = new HashSet<>();
    final Set<PeerId> withCheck = new HashSet<>();
    final Set<PeerId> withKey = new HashSet<>();
    final Set<PeerId> withoutLayer = new HashSet<>();
    final Set<PeerId> lagging = new HashSet<>();
    final Set<PeerId> inOtherRollouts = new HashSet<>();
    final Map<PeerId, KeyUse> uses = new HashMap<>();
    final Map<PeerId, RequestCoverage> coverages = new HashMap<>();
    final Map<PeerId, String> certificates = new HashMap<>(); // "orders" for the others
    final Map<PeerId, Long> starts = new HashMap<>();
    BiFunction<PeerId, NodeReport.Finding, NodeReport.Finding> findings = (node, well) -> well;
    KeyUse usualUse = READS_BOTH;
    Clients clients = Clients.NONE;
    final SimulatedServing serving = new SimulatedServing();
    Predicate<String> isClient = name -> false;
    boolean hasLeader = true;
    int term = 1;
    long now = -100 * SECOND;

    private final Map<PeerId, RolloutJudge> judges = new HashMap<>();
    private final Map<PeerId, Long> takenNanos = new HashMap<>();
    private final Map<PeerId, String> clientNames = new TreeMap<>();
    private final Set<PeerId> left = new HashSet<>();
    private final Command.StartRollout start;
    private RolloutRecord rollout;
    private @Nullable State sealed;

    SimulatedRollout(int voterCount, int followers, Audience audience, Step... steps) {
        this(Instances.FOLLOWERS, voterCount, followers, audience, steps);
    }

    SimulatedRollout(Instances instances, int voterCount, int others, Audience audience, Step... steps) {
        this(new RolloutPlan(audience, List.of(steps), Duration.ofSeconds(OBSERVED_SECONDS)));
        use(instances);
        populate(voterCount, others);
    }

    /** Without nodes. */
    SimulatedRollout(RolloutPlan plan) {
        client = Client.founded();
        start = new Command.StartRollout(
                plan, List.of(new Operation.Put("app", "a", "1"), new Operation.Put("app", "b", "1")), false);
        send(start);
        keys = RolloutKeys.of(client.machine.state(), rollout);
    }

    static KeyUse reads(long keys) {
        BitSet read = BitSet.valueOf(new long[] {keys});
        return new KeyUse(read, read, new BitSet());
    }

    void use(Instances instances) {
        isClient = name -> !name.startsWith("voter-") && instances.isClient(name);
    }

    /** The name in the rollout's record. */
    PeerId idOf(String name) {
        return !ClientAlias.isAlias(name) && isClient.test(name)
                ? ClientAlias.of(SimulatedServing.PRINCIPAL, name)
                : PeerId.of(name);
    }

    String nameOf(PeerId id) {
        return clientNames.getOrDefault(id, id.name());
    }

    /** How many seconds it takes until the death of that one is known, after {@link #stop}. */
    int secondsToNoticeDeathOf(PeerId id) {
        return clientNames.containsKey(id) ? 20 : 1;
    }

    void populate(int voterCount, int followers) {
        IntStream.range(0, voterCount).forEach(i -> voters.add(join("voter-" + i, Map.of())));
        IntStream.range(0, followers).forEach(i -> join("follower-" + i, Map.of()));
    }

    /** Starts a node, or restarts the one of that name. */
    PeerId join(String name, Map<String, String> labels) {
        PeerId id = idOf(name);
        if (ClientAlias.isAlias(id.name())) {
            clientNames.putIfAbsent(id, name);
        }
        long incarnation = starts.merge(id, 1L, Long::sum);
        nodes.put(id, new Member(id, new Address(name, 1), incarnation, MemberState.ALIVE, NodeMetadata.of(labels)));
        silent.remove(id);
        takenNanos.remove(id);
        judges.remove(id);
        reportStartOrEnd(id);
        return id;
    }

    void stop(PeerId node, MemberState state) {
        silent.add(node);
        nodes.put(node, nodes.get(node).as(state));
        if (state == MemberState.LEFT) {
            left.add(node);
            reportStartOrEnd(node);
        }
    }

    /** One attempt of a client that closes; returns whether it has arrived. */
    boolean sayGoodbye(PeerId id) {
        silent.add(id);
        nodes.put(id, nodes.get(id).as(MemberState.LEFT));
        return serving.report(nameOf(id), nodes.get(id), report(id, "r2"), now);
    }

    /** What the leader would log. */
    List<String> takeWarnings() {
        return judges.get(leader()).takeWarnings();
    }

    /** A client that starts during the rollout reports on it before it takes candidates. */
    private void reportStartOrEnd(PeerId id) {
        if (clientNames.containsKey(id)) {
            NodeReport bare = new NodeReport(
                    starts.get(id),
                    false,
                    NodeReport.Role.FOLLOWER,
                    false,
                    List.of(),
                    judges.isEmpty() ? Map.of() : Map.of("r2", NodeReport.Finding.without(KeyUse.NONE)));
            serving.report(nameOf(id), nodes.get(id), bare, now);
        }
    }

    private Clients surveyClients() {
        clientNames.forEach((id, name) -> {
            if (!silent.contains(id)) {
                serving.report(name, nodes.get(id), report(id, "r2"), now);
            }
        });
        return serving.survey(clients, now);
    }

    /** What gossip knows. */
    private Map<PeerId, Member> members() {
        if (clientNames.isEmpty()) {
            return nodes;
        }
        Map<PeerId, Member> members = new TreeMap<>(nodes);
        members.keySet().removeAll(clientNames.keySet());
        return members;
    }

    void restartJudges() {
        judges.clear();
        term++;
    }

    PeerId leader() {
        return voters.get(term % voters.size());
    }

    RolloutRecord rollout() {
        return rollout;
    }

    boolean isOpen() {
        return rollout.progress().phase().isOpen();
    }

    String summary() {
        return rollout.summary() + "; " + rollout.progress().note();
    }

    /** The living nodes that are to have the candidates. */
    List<PeerId> holders() {
        return nodes.values().stream()
                .filter(node -> !node.state().isGone() && NodeAudience.includes(rollout, node))
                .map(Member::id)
                .toList();
    }

    void control(RolloutAction action) {
        send(Command.ControlRollout.byHand("r2", action));
    }

    void grant(String certificate) {
        client.send(Grants.grant(new Grant("cert:" + certificate, "app", Right.READ)));
    }

    void setMode(AccessMode mode) {
        client.send(Grants.setMode(mode));
    }

    /** From now on nodes need a key. A prefix cannot be sealed during a rollout, so the seal is that of another state, without grants. */
    void seal() {
        State state = client.machine.state();
        Client other = Client.foundedWithRules(state.settings().version());
        other.send(Seals.seal("app", TestSealKey.generate().publicKey().toRaw()));
        sealed = other.machine.state();
    }

    private RolloutAccess access() {
        return new RolloutAccess(
                sealed == null ? client.machine.state() : sealed,
                rollout.namespaces(),
                name -> Caller.ofCertificate(name, false));
    }

    private void send(Command command) {
        client.send(command);
        rollout = Rollouts.find(client.machine.state(), "r2").orElseThrow();
    }

    /** One round each second. */
    void run(int seconds) {
        for (int i = 0; i < seconds && isOpen(); i++) {
            now += SECOND;
            round();
        }
    }

    /** What a preview would say before the first round. */
    List<String> forecast() {
        RolloutKeys previewed = RolloutKeys.ofPreview(client.machine.state(), start);
        Map<PeerId, NodeReport> reports = members().keySet().stream()
                .collect(Collectors.toMap(node -> node, node -> report(node, NodeReport.PREVIEW)));
        return new Forecaster(start, previewed, access(), surveyClients())
                .forecast(List.copyOf(members().values()), withCertificates(reports), risk())
                .lines();
    }

    private void round() {
        List<PeerId> holders = holders();
        takenNanos.keySet().retainAll(holders);
        holders.forEach(node -> takenNanos.putIfAbsent(node, now));
        left.removeAll(clientNames.keySet());
        Clients found = surveyClients();
        voters.forEach(voter -> beginRound(voter, found));
        left.clear();
        if (hasLeader) {
            RolloutJudge judge = judges.get(leader());
            VoterRisk risk = risk();

            judge.decide(ask(node -> judge.needsReportOf(node, risk)), risk).ifPresent(this::send);
        }
    }

    private Reports ask(Predicate<Member> isAsked) {
        return withCertificates(members().values().stream()
                .filter(isAsked)
                .map(Member::id)
                .filter(node -> !silent.contains(node))
                .collect(Collectors.toMap(node -> node, node -> report(node, "r2"))));
    }

    private Reports withCertificates(Map<PeerId, NodeReport> reports) {
        Map<PeerId, String> proven = new HashMap<>();
        reports.keySet().forEach(node -> proven.put(node, certificates.getOrDefault(node, "orders")));
        return new Reports(reports, proven);
    }

    private void beginRound(PeerId voter, Clients found) {
        State state = client.machine.state();
        long ledTerm = hasLeader && voter.equals(leader()) ? term : 0;
        RolloutJudge judge = judges.computeIfAbsent(voter, absent -> new RolloutJudge(rollout, keys));
        RolloutAccess access = access();
        judge.beginRound(rollout, new Round(ledTerm, members(), left, now), access);
        judge.onClients(found);
        if (ledTerm == 0 && (access.isEnforced() || access.needsKey())) {
            judge.identify(ask(judge::isUnidentified));
        }
    }

    private VoterRisk risk() {
        Set<PeerId> atRisk = new HashSet<>(inOtherRollouts);
        nodes.values().stream()
                .filter(node -> NodeAudience.includes(rollout, node))
                .forEach(node -> atRisk.add(node.id()));
        Set<PeerId> gone = voters.stream()
                .filter(voter -> nodes.get(voter).state().isGone())
                .collect(Collectors.toSet());
        return new VoterRisk(leader(), Set.copyOf(voters), Set.copyOf(voters), gone, atRisk);
    }

    private NodeReport report(PeerId node, String id) {
        NodeReport.Finding well = new NodeReport.Finding(
                uses.getOrDefault(node, usualUse),
                now - takenNanos.getOrDefault(node, now + 1),
                rollout.progress().step(),
                "",
                "",
                coverages.getOrDefault(node, RequestCoverage.NOT_COUNTED));
        NodeReport report = new NodeReport(
                starts.get(node),
                withDisk.contains(node),
                NodeReport.Role.FOLLOWER,
                withCheck.contains(node),
                withKey.contains(node) ? List.of("app") : List.of(),
                lagging.contains(node) ? Map.of() : Map.of(id, findings.apply(node, well)),
                Map.of(),
                withoutLayer.contains(node) ? Set.of(id) : Set.of());
        return NodeReport.decode(report.encode());
    }
}
