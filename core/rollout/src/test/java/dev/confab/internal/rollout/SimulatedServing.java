package dev.confab.internal.rollout;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.usage.ClientKeys;
import dev.confab.internal.usage.ClientRun;
import dev.confab.internal.usage.ClientSummary;
import dev.confab.internal.usage.Clients;
import dev.confab.internal.usage.KnownClient;
import dev.confab.internal.usage.KnownClients;
import dev.confab.internal.usage.Participation;
import dev.confab.internal.usage.RecentPolls.Poll;
import dev.confab.internal.usage.RecentPolls.Sender;
import dev.confab.model.Token;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three serving nodes in virtual time. A client reports to its usual one, or to the next that runs. */
final class SimulatedServing {

    static final String PRINCIPAL = "token:orders";
    static final int NODES = 3;

    private static final ClientKeys ALL_KEYS =
            KnownClients.readingAllOf("app", "any").keys();

    /** Killed, and not yet found dead. */
    final Set<Integer> silent = new HashSet<>();

    final Set<Integer> gone = new HashSet<>();
    /** By name, the principal with which a client polls; empty if its token is refused. */
    final Map<String, String> polling = new HashMap<>();

    /** Shifts all clients to other nodes. */
    int rotation;

    boolean isBalancerAway;
    boolean hasBalancer = true;
    boolean offersRollouts = true;
    String certificate = "orders";
    List<String> layers = List.of("app");

    private final Map<Key, Held> reports = new LinkedHashMap<>();
    private long counter;

    private record Key(int node, String client, long run) {}

    private record Held(ClientSummary summary, long counter, long sinceNanos) {}

    static int usualNodeOf(String client) {
        return Math.floorMod(client.hashCode(), NODES);
    }

    /** Returns whether a node has taken it. */
    boolean report(String name, Member client, NodeReport report, long now) {
        NodeReport sent = offersRollouts ? report : new NodeReport(0, false, report.role(), false, List.of(), Map.of());
        Participation part = new Participation(offersRollouts, client.nodeMetadata(), ByteBuffer.wrap(sent.encode()));
        ClientSummary summary =
                new ClientSummary("", layers, List.of(), List.of(), false, "", Optional.empty(), Optional.of(part), "");
        Held held = new Held(summary, client.state() == MemberState.LEFT ? Long.MAX_VALUE : ++counter, now);
        OptionalInt reached = nodeOf(name);
        reached.ifPresent(node -> reports.put(new Key(node, name, report.start()), held));
        return reached.isPresent();
    }

    OptionalInt nodeOf(String client) {
        return IntStream.range(0, hasBalancer ? NODES : 1)
                .map(i -> (usualNodeOf(client) + rotation + i) % NODES)
                .filter(node -> runs(node) && !isBalancerAway)
                .findFirst();
    }

    private boolean runs(int node) {
        return !silent.contains(node) && !gone.contains(node);
    }

    /** @param others the clients that take no part */
    Clients survey(Clients others, long now) {
        if (counter == 0) {
            return others;
        }
        reports.keySet().removeIf(key -> !runs(key.node()));
        reports.values().removeIf(held -> now - held.sinceNanos() > 300 * SimulatedRollout.SECOND);
        List<Clients.ServingNode> answers = IntStream.range(0, NODES)
                .filter(this::runs)
                .mapToObj(node -> answer(node, now))
                .toList();
        Stream<KnownClient> running = answers.stream()
                .flatMap(answer -> answer.runs().stream())
                .filter(run -> !run.isGoodbye())
                .map(ClientRun::client);
        return new Clients(
                Stream.concat(others.all().stream(), running).toList(),
                silent.stream().map(node -> "serving-" + node).toList(),
                List.of(),
                answers);
    }

    private Clients.ServingNode answer(int node, long now) {
        List<ClientRun> runs = new ArrayList<>();
        reports.forEach((key, held) -> {
            if (key.node() == node) {
                Duration age = Duration.ofNanos(now - held.sinceNanos());
                runs.add(new ClientRun(
                        new KnownClient(
                                key.client(),
                                PRINCIPAL,
                                "",
                                age,
                                Token.NOWHERE,
                                Token.NOWHERE,
                                held.summary(),
                                ALL_KEYS),
                        key.run(),
                        held.counter()));
            }
        });
        List<Poll> polls = polling.entrySet().stream()
                .map(each -> new Poll(new Sender("app", each.getKey()), each.getValue(), Duration.ZERO))
                .toList();
        return new Clients.ServingNode(PeerId.of("serving-" + node), certificate, runs, polls);
    }
}
