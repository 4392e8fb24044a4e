package dev.confab.internal.state.access;

import static dev.confab.internal.state.access.Voter.ACME;
import static dev.confab.internal.state.access.Voter.ADMIN;
import static dev.confab.internal.state.access.Voter.ALICE;
import static dev.confab.internal.state.access.Voter.ORDERS;
import static dev.confab.internal.state.access.Voter.put;
import static dev.confab.internal.state.access.Voter.schedule;
import static dev.confab.internal.state.access.Voter.update;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.fixtures.SeededTest;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.ImportMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** A write is carried out exactly if the grants before it allow it, on every voter and after any restart. */
final class AccessRandomTest {

    private static final List<String> NAMESPACES = List.of("prod", ACME, "prod/acme2", "prod/acme/orders", "test");
    private static final List<String> PRINCIPALS = List.of("cert:orders", "user:alice", "group:ops", "user@b:alice");
    private static final List<Caller> CALLERS =
            List.of(ADMIN, ORDERS, ORDERS, ALICE, ALICE, Caller.ANONYMOUS, Caller.ofToken("user@b:alice", List.of()));

    private final Map<List<String>, Right> grants = new HashMap<>();
    private AccessMode mode = AccessMode.OFF;

    /** A command, the right that it needs, and its effect on the model. */
    private record Action(Command command, String namespace, Right right, Runnable effect) {}

    @SeededTest(3)
    void shouldAgreeWithANaiveModelOnThreeVoters(long seed) {
        Random random = new Random(seed);
        Voter requests = new Voter(Rules.GRANTS);
        List<Voter> voters =
                Stream.generate(() -> new Voter(Rules.GRANTS)).limit(3).toList();
        for (int step = 0; step < 400; step++) {
            Caller caller = pick(CALLERS, random);
            Action action = action(random);
            Request request = requests.request(action.command());
            boolean isInParts = random.nextInt(4) == 0;
            boolean isAllowed = isAllowed(caller, action);

            for (Voter voter : voters) {
                if (isInParts) {
                    voter.sendHalf(caller, request, 0);
                }
                if (random.nextInt(40) == 0) {
                    voter.restartFromSnapshot();
                }
                Applied applied = isInParts ? voter.sendHalf(caller, request, 1) : voter.send(caller, request);
                assertThat(applied.decision())
                        .as("seed %d, step %d: %s sends %s", seed, step, caller, action.command())
                        .isInstanceOf(isAllowed ? Decision.Decided.class : Decision.Invalid.class);
            }
            if (isAllowed) {
                action.effect().run();
            }
        }

        assertThat(voters.stream().map(voter -> voter.state().head()).distinct())
                .hasSize(1);
        assertThat(Grants.of(voters.get(0).state()).all()).hasSize(grants.size());
    }

    private Action action(Random random) {
        String namespace = pick(NAMESPACES, random);
        String scope = random.nextInt(12) == 0 ? "*" : namespace;
        String principal = pick(PRINCIPALS, random);
        Right right = pick(List.of(Right.values()), random);
        AccessMode next = random.nextBoolean() ? AccessMode.ENFORCING : pick(List.of(AccessMode.values()), random);
        List<String> key = List.of(principal, scope);
        Runnable nothing = () -> {};
        return switch (random.nextInt(9)) {
            case 0 ->
                new Action(
                        Grants.grant(new Grant(principal, scope, right)),
                        scope,
                        Right.ADMIN,
                        () -> grants.put(key, right));
            case 1 -> new Action(Grants.revoke(principal, scope), scope, Right.ADMIN, () -> grants.remove(key));
            case 2 -> new Action(Grants.setMode(next), "*", Right.ADMIN, () -> mode = next);
            case 3 ->
                new Action(
                        update(new Operation.Remove(SystemNamespaces.schema(namespace), "key")),
                        namespace,
                        Right.SCHEMA,
                        nothing);
            case 4 ->
                new Action(schedule(new Operation.Put(namespace, "key", "later")), namespace, Right.WRITE, nothing);
            case 5 ->
                new Action(Command.Assign.of(namespace, ImportMode.REPLACE, Map.of()), namespace, Right.WRITE, nothing);
            case 6 ->
                new Action(new Command.Checked(put(namespace), List.of(), false), namespace, Right.WRITE, nothing);
            default -> new Action(put(namespace), namespace, Right.WRITE, nothing);
        };
    }

    private boolean isAllowed(Caller caller, Action action) {
        if (caller.equals(ADMIN) || (mode != AccessMode.ENFORCING && action.right() != Right.ADMIN)) {
            return true;
        }
        return grants.entrySet().stream().anyMatch(grant -> {
            String scope = grant.getKey().get(1);
            return caller.principals().contains(grant.getKey().get(0))
                    && (scope.equals("*") || (action.namespace() + "/").startsWith(scope + "/"))
                    && grant.getValue().compareTo(action.right()) >= 0;
        });
    }

    private static <T> T pick(List<T> list, Random random) {
        return list.get(random.nextInt(list.size()));
    }
}
