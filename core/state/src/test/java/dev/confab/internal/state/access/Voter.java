package dev.confab.internal.state.access;

import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.StateMachine;
import dev.confab.internal.state.codec.RequestCodec;
import dev.confab.internal.state.codec.StateMachineBytes;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A state machine to which callers send commands. */
final class Voter {

    static final Caller ADMIN = Caller.ofCertificate("config", true);
    static final Caller ORDERS = Caller.ofCertificate("orders", false);
    static final Caller ALICE = Caller.ofToken("user:alice", List.of("group:ops"));
    static final String ACME = "prod/acme";
    static final String OTHER = "prod/other";
    static final Instant LATER = Client.NOON.plus(Duration.ofHours(1));

    private final Client requests;
    StateMachine machine;

    Voter(int rules) {
        requests = Client.foundedWithRules(rules);
        machine = requests.machine;
    }

    static Voter in(AccessMode mode) {
        Voter voter = new Voter(Rules.GRANTS);
        voter.send(ADMIN, Grants.setMode(mode));
        return voter;
    }

    Voter grant(Caller caller, String namespace, Right right) {
        send(ADMIN, Grants.grant(new Grant(caller.principal(), namespace, right)));
        return this;
    }

    State state() {
        return machine.state();
    }

    Request request(Command command) {
        return requests.request(command);
    }

    Applied send(@Nullable Caller caller, Command command) {
        return send(caller, request(command));
    }

    Applied send(@Nullable Caller caller, Request request) {
        return machine.apply(new BatchItem.Whole(request), caller, Client.NOON);
    }

    /** Sends the first or the second half. */
    Applied sendHalf(@Nullable Caller caller, Request request, int index) {
        byte[] bytes = RequestCodec.encode(request);
        byte[] half = Arrays.copyOfRange(bytes, bytes.length * index / 2, bytes.length * (index + 1) / 2);
        return machine.apply(new BatchItem.Part(request.id(), index, 2, half, Rules.FIRST), caller, Client.NOON);
    }

    /** Carries out the next change that is due by {@link #LATER}. */
    Applied tick() {
        return machine.apply(new BatchItem.Whole(request(new Command.Tick())), Caller.LEADER, LATER);
    }

    void restartFromSnapshot() {
        machine = StateMachineBytes.decode(StateMachineBytes.encode(machine));
    }

    /** Returns for instance {@code WRITE on prod/acme}; empty if the command is not denied. */
    String denial(Caller caller, Command command) {
        return MissingRight.in(send(caller, command).decision())
                .map(missing -> missing.right() + " on " + missing.namespace())
                .orElse("");
    }

    static Command.Update update(Operation... operations) {
        return new Command.Update(List.of(), List.of(operations), false);
    }

    static Command.Update put(String namespace) {
        return update(new Operation.Put(namespace, "key", "value"));
    }

    static Command.Schedule schedule(Operation... operations) {
        return new Command.Schedule(List.of(), List.of(operations), LATER);
    }

    static Command.StartRollout rollout(String... namespaces) {
        return new Command.StartRollout(
                new RolloutPlan(Audience.nodes(), List.of(Step.nodes(1)), Duration.ofMinutes(5)),
                Stream.of(namespaces)
                        .<Operation>map(namespace -> new Operation.Put(namespace, "key", "candidate"))
                        .toList(),
                false);
    }
}
