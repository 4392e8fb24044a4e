package dev.confab.faulttest.checker;

import dev.confab.faulttest.client.Workload;
import dev.confab.faulttest.history.GroupView;
import dev.confab.faulttest.history.History;
import dev.confab.faulttest.history.LeaderClaim;
import dev.confab.faulttest.history.LogEntry;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.history.NodeView;
import dev.confab.faulttest.history.Notification;
import dev.confab.faulttest.history.PreviousRounds;
import dev.confab.faulttest.history.Read;
import dev.confab.faulttest.history.ReplicaDigest;
import dev.confab.faulttest.history.SettingRead;
import dev.confab.faulttest.history.SubscriptionRecord;
import dev.confab.faulttest.history.Write;
import dev.confab.faulttest.history.WriteResult;
import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.State;
import dev.confab.internal.state.StateMachine;
import dev.confab.internal.state.codec.StateCodec;
import dev.confab.model.Condition;
import dev.confab.model.Outcome;
import dev.confab.model.RequestId;
import dev.confab.watch.KeyChange;
import dev.confab.watch.WatchEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes histories that are right: the real state machine decides, three nodes lag behind it, clients overlap, answers get
 * lost, subscriptions close and resume, some fall behind and get a difference; what the round before left open arrives in
 * between. One clock, one thread, one seed.
 */
final class HistoryGenerator {

    private static final String EARLIER = "earlier";
    private static final String PLAIN = "node-3";
    private static final String PREFIX = "faulttest";
    private static final int EARLIER_STEPS = 100;
    private static final Epoch EPOCH = new Epoch(1, 42);
    private static final int STEPS = 900;
    private static final int PENDING_MAX = 6;

    private final Random random;
    private Workload workload;
    private String prefix = EARLIER;
    private final StateMachine machine = new StateMachine();
    private final List<State> states = new ArrayList<>();
    private final Map<Long, List<Change>> changes = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Pending> pending = new ArrayList<>();
    private final List<Write> late = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<Read> reads = new ArrayList<>();
    private final List<SettingRead> settingReads = new ArrayList<>();
    private final List<SubscriptionRecord> subscriptions = new ArrayList<>();
    private final List<Notification> heard = new ArrayList<>();
    private final List<LeaderClaim> claims = new ArrayList<>();
    private final List<ReplicaDigest> copies = new ArrayList<>();
    private final Set<Long> compactions = new HashSet<>();
    private long clock;
    private long ids;
    private long term = 1;

    private static final class Node {
        private final NodeRun life;
        private final List<Subscriber> subscribers = new ArrayList<>();
        private int view = 1;

        private Node(int number) {
            this.life = new NodeRun("node-" + number, 1);
        }
    }

    private static final class Subscriber {
        private final SubscriptionRecord subscribed;
        private long told;

        private Subscriber(SubscriptionRecord subscribed) {
            this.subscribed = subscribed;
            this.told = subscribed.from();
        }
    }

    private static final class Pending {
        private final Node node;
        private final Write write;
        private WriteResult result = new WriteResult.Failed();
        private boolean isDecided;

        private Pending(Node node, Write write) {
            this.node = node;
            this.write = write;
        }
    }

    private HistoryGenerator(long seed) {
        this.random = new Random(seed);
        this.workload = new Workload(EARLIER, seed);
    }

    static History good(long seed) {
        return new HistoryGenerator(seed).run();
    }

    private History run() {
        states.add(State.EMPTY);
        apply(0, new Command.Found(new UUID(1, 2), EPOCH, Limits.DEFAULT));
        for (int i = 0; i < 3; i++) {
            nodes.add(new Node(i));
        }
        steps(EARLIER_STEPS);
        PreviousRounds before = breakOff();
        prefix = PREFIX;
        workload = new Workload(PREFIX, random.nextLong());
        steps(STEPS);
        settle();
        return history(before, before.open());
    }

    private void steps(int count) {
        nodes.forEach(node -> Workload.namespaces(prefix)
                .forEach(namespace -> listen(node, namespace, SubscriptionRecord.Start.NOW, node.view)));
        for (int i = 0; i < count; i++) {
            clock += 1 + random.nextInt(10);
            step();
        }
    }

    private History history(PreviousRounds before, List<Write> open) {
        List<Write> all = new ArrayList<>(open);
        all.addAll(writes);
        long last = states.size() - 1;
        return new History(
                before,
                last,
                log(before.revision()),
                compactions.stream()
                        .filter(revision -> revision > before.revision())
                        .collect(Collectors.toSet()),
                all,
                reads,
                settingReads,
                ended(last),
                heard,
                claims,
                copies,
                group());
    }

    private GroupView group() {
        List<String> names = nodes.stream().map(node -> node.life.node()).toList();
        String leader = names.get((int) (term % names.size()));
        List<NodeView> views = new ArrayList<>(names.stream()
                .map(name -> new NodeView(name, EPOCH.toString(), true, names, names, Optional.of(leader), term))
                .toList());
        views.add(new NodeView(PLAIN, EPOCH.toString(), false, List.of(), names, Optional.of(leader), 0));
        return new GroupView(names.size(), views);
    }

    /** Ends a round in the middle: what is under way then has no answer, and what is not decided yet may be in the next. */
    private PreviousRounds breakOff() {
        while (pending.size() < PENDING_MAX) {
            ask(nodes.get(0));
        }
        pending.forEach(each -> writes.add(each.write.told(new WriteResult.Unknown(), Long.MAX_VALUE)));
        pending.stream().filter(each -> !each.isDecided).forEach(each -> late.add(each.write));
        pending.clear();
        nodes.forEach(node -> advance(node, states.size() - 1));
        PreviousRounds left = PreviousRounds.of(history(PreviousRounds.FOUNDED, List.of()));
        List.of(writes, reads, settingReads, subscriptions, heard).forEach(List::clear);
        nodes.forEach(node -> node.subscribers.clear());
        return left;
    }

    private void step() {
        Node node = nodes.get(random.nextInt(3));
        switch (random.nextInt(10)) {
            case 0, 1 -> ask(node);
            case 2, 3 -> decide();
            case 4, 5 -> answer();
            case 6 -> advance(node, node.view + 1 + random.nextInt(4));
            case 7 -> read(node, Read.LOCAL, clock);
            case 8 -> readSynced(node);
            default -> seldom(node);
        }
    }

    private void seldom(Node node) {
        switch (random.nextInt(5)) {
            case 0 -> {
                Subscriber subscriber = node.subscribers.remove(random.nextInt(node.subscribers.size()));
                listen(node, subscriber.subscribed.namespace(), SubscriptionRecord.Start.AFTER, subscriber.told);
            }
            case 1 -> listenWithPresent(node);
            case 2 -> {
                term += random.nextInt(2);
                claims.add(new LeaderClaim(term, "node-" + term % 3));
            }
            case 3 -> compact();
            default -> copies.add(copy(node));
        }
    }

    private void compact() {
        long before = machine.state().revision();
        apply(++ids, new Command.Compact(random.nextInt((int) before + 1), new TreeMap<>()));
        if (machine.state().revision() > before) {
            compactions.add(machine.state().revision());
        }
    }

    private void ask(Node node) {
        if (pending.size() >= PENDING_MAX) {
            return;
        }
        long id = ++ids;
        Workload.Request asked = workload.next(
                id,
                (namespace, key) -> states.get(node.view).namespace(namespace).versionOf(key));
        Write write =
                new Write(id, node.life, clock, 0, asked.conditions(), asked.operations(), new WriteResult.Unknown());
        pending.add(new Pending(node, write));
    }

    private void decide() {
        if (!late.isEmpty() && random.nextInt(8) == 0) {
            decide(late.remove(random.nextInt(late.size())));
            return;
        }
        if (pending.isEmpty()) {
            return;
        }
        Pending chosen = pending.get(random.nextInt(pending.size()));
        if (chosen.isDecided || random.nextInt(20) == 0) {
            return;
        }
        chosen.result = decide(chosen.write);
        chosen.isDecided = true;
    }

    private WriteResult decide(Write write) {
        List<Operation> operations = new ArrayList<>(write.operations());
        operations.add(Workload.mark(write.id()));
        return apply(write.id(), new Command.Update(List.copyOf(write.conditions()), operations, false));
    }

    private void answer() {
        if (pending.isEmpty()) {
            return;
        }
        Pending chosen = pending.remove(random.nextInt(pending.size()));
        boolean isLost = random.nextInt(10) == 0;
        if (isLost) {
            writes.add(chosen.write.told(new WriteResult.Unknown(), Long.MAX_VALUE));
            return;
        }
        if (chosen.result instanceof WriteResult.Committed committed) {
            advance(chosen.node, (int) Math.max(chosen.node.view, committed.revision()));
        }
        writes.add(chosen.write.told(chosen.result, clock));
    }

    private WriteResult apply(long id, Command command) {
        Request request = new Request(
                new RequestId(1, id), EPOCH, machine.state().revision(), new Cause("ann", "node-1", ""), command);
        Applied applied = machine.apply(new BatchItem.Whole(request), Instant.ofEpochMilli(1_000_000 + clock));
        if (applied.commit() != null) {
            states.add(machine.state());
            changes.put(applied.commit().revision(), applied.commit().changes());
        }
        Outcome outcome = ((Decision.Decided) applied.decision()).outcome();
        if (outcome instanceof Outcome.Conflict conflict) {
            Condition.Version failed = (Condition.Version) conflict.failed();
            return new WriteResult.Conflict(conflict.revision(), failed.namespace(), failed.key(), conflict.actual());
        }
        return new WriteResult.Committed(outcome.revision(), true);
    }

    private void advance(Node node, int wanted) {
        int to = Math.min(wanted, states.size() - 1);
        for (Subscriber subscriber : node.subscribers) {
            boolean isSlow = to - node.view > 2 && random.nextInt(4) == 0;
            if (isSlow) {
                tellDifference(subscriber, to);
            } else {
                for (int revision = (int) Math.max(node.view, subscriber.told) + 1; revision <= to; revision++) {
                    tellCommit(subscriber, revision);
                }
            }
        }
        node.view = to;
    }

    private void tellCommit(Subscriber subscriber, int revision) {
        String namespace = subscriber.subscribed.namespace();
        List<KeyChange> told = changes.get((long) revision).stream()
                .filter(change -> change.namespace().equals(namespace))
                .map(change -> new KeyChange(
                        change.key(), value(revision - 1, namespace, change.key()), change.value(), change.version()))
                .toList();
        tell(subscriber, WatchEvent.Kind.COMMIT, revision, told);
    }

    private void tellDifference(Subscriber subscriber, int to) {
        String namespace = subscriber.subscribed.namespace();
        List<KeyChange> told = new ArrayList<>();
        for (int i = 0; i < Workload.KEYS; i++) {
            String key = Workload.key(i);
            long version = states.get(to).namespace(namespace).versionOf(key);
            if (version
                    != states.get((int) subscriber.told).namespace(namespace).versionOf(key)) {
                told.add(new KeyChange(
                        key, value((int) subscriber.told, namespace, key), value(to, namespace, key), version));
            }
        }
        tell(subscriber, WatchEvent.Kind.DIFFERENCE, to, told);
    }

    private void tell(Subscriber subscriber, WatchEvent.Kind kind, long revision, List<KeyChange> told) {
        if (!told.isEmpty() || kind == WatchEvent.Kind.PRESENT) {
            boolean isComplete = kind == WatchEvent.Kind.PRESENT;
            heard.add(new Notification(subscriber.subscribed.id(), kind, isComplete, revision, told));
        }
        subscriber.told = revision;
    }

    private Optional<String> value(int revision, String namespace, String key) {
        return states.get(revision).namespace(namespace).get(key).map(found -> found.value());
    }

    private Subscriber listen(Node node, String namespace, SubscriptionRecord.Start start, long from) {
        Subscriber subscriber =
                new Subscriber(new SubscriptionRecord(++ids, node.life, namespace, start, from, from, 0));
        subscriptions.add(subscriber.subscribed);
        node.subscribers.add(subscriber);
        for (int revision = (int) from + 1; revision <= node.view; revision++) {
            tellCommit(subscriber, revision);
        }
        return subscriber;
    }

    private void listenWithPresent(Node node) {
        String namespace = workload.namespace();
        Subscriber subscriber = listen(node, namespace, SubscriptionRecord.Start.PRESENT, node.view);
        List<KeyChange> present = new ArrayList<>();
        states.get(node.view)
                .namespace(namespace)
                .forEach((key, value) ->
                        present.add(new KeyChange(key, Optional.empty(), Optional.of(value.value()), value.version())));
        tell(subscriber, WatchEvent.Kind.PRESENT, node.view, present);
    }

    private void read(Node node, long synced, long invoked) {
        String namespace = workload.namespace();
        String key = workload.key();
        reads.add(new Read(
                node.life,
                invoked,
                clock,
                synced,
                node.view,
                node.view,
                namespace,
                key,
                states.get(node.view).namespace(namespace).lookup(key),
                age(node, invoked)));
        long told = synced == Read.LOCAL ? SettingRead.NOT_TOLD : synced;
        Map<String, String> record = values(node, namespace, 0, Workload.KEYS - 1);
        Map<String, String> flag = values(node, namespace, Workload.KEYS - 1, Workload.KEYS);
        settingReads.add(new SettingRead(node.life, SettingRead.Way.RECORD, namespace, told, node.view, record));
        settingReads.add(new SettingRead(node.life, SettingRead.Way.FLAG, namespace, told, node.view, flag));
    }

    private Map<String, String> values(Node node, String namespace, int fromIndex, int toIndex) {
        return IntStream.range(fromIndex, toIndex)
                .mapToObj(Workload::key)
                .collect(Collectors.toMap(
                        key -> key, key -> value(node.view, namespace, key).orElse(SettingRead.ABSENT)));
    }

    /** What an honest node could say: no younger than what it misses allows. */
    private long age(Node node, long invoked) {
        long oldest = writes.stream()
                .filter(write -> write.committed().orElse(0) > node.view)
                .mapToLong(Write::returned)
                .min()
                .orElse(invoked);
        return random.nextInt(4) == 0 ? Read.UNKNOWN : Math.max(0, invoked - oldest) + random.nextInt(3);
    }

    private void readSynced(Node node) {
        long invoked = clock;
        clock += random.nextInt(5);
        int synced = states.size() - 1;
        advance(node, synced);
        clock += random.nextInt(5);
        read(node, synced, invoked);
    }

    private void settle() {
        while (!pending.isEmpty()) {
            clock++;
            answer();
        }
        nodes.forEach(node -> advance(node, states.size() - 1));
        nodes.forEach(node -> copies.add(copy(node)));
    }

    private ReplicaDigest copy(Node node) {
        State state = states.get(node.view);
        return new ReplicaDigest(
                node.life.node(), state.head().toString(), "#" + Arrays.hashCode(StateCodec.encode(state)));
    }

    private List<SubscriptionRecord> ended(long last) {
        List<SubscriptionRecord> open = nodes.stream()
                .flatMap(node -> node.subscribers.stream())
                .map(subscriber -> subscriber.subscribed)
                .toList();
        return subscriptions.stream()
                .map(each -> open.contains(each) ? each.mustHearThrough(last) : each)
                .toList();
    }

    private List<LogEntry> log(long after) {
        List<LogEntry> log = new ArrayList<>();
        machine.state().namespaceNames().stream()
                .filter(Workload::holdsMarks)
                .forEach(name -> machine.state().namespace(name).forEach((id, value) -> {
                    if (value.revision() > after) {
                        log.add(new LogEntry(value.revision(), Long.parseLong(id), value.version()));
                    }
                }));
        return log;
    }
}
