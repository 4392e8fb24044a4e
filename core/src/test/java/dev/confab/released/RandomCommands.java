package dev.confab.released;

import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.rollout.Admission;
import dev.confab.internal.state.rollout.AudienceHash;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.internal.state.seal.Seals;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Random commands on single keys, schemas, rollouts, grants and seals, for {@link ReleasedDecisions}. Not thread-safe. */
final class RandomCommands {

    static final List<String> PRINCIPALS = List.of("cert:orders", "user:ann", "group:ops");

    private static final List<String> NAMESPACES = List.of("prod/a", "prod/b", "prod/c");
    private static final List<String> KEYS = List.of(
            "pool.max-size", "pool.maxSize", "pool.min-size", "POOL.MIN_SIZE", "mail.to", "Mail.to", "ports[0]", "x");
    private static final List<String> VALUES = List.of("1", "7", "50", "5000", "1s", "a@b", "", "{}", "x".repeat(40));
    private static final List<List<String>> RULES = List.of(
            List.of("pool.max-size", "type=integer max=100"),
            List.of("pool.max-size", "required"),
            List.of("pool.maxSize", "max-length=3"),
            List.of("pool.*-size", "type=integer"),
            List.of("ports.*", "one-of=1,7"),
            List.of("mail.*", "regex=.+@.+"),
            List.of("rule:pool", "pool.min-size <= pool.max-size"),
            List.of("json:any", "{}"),
            List.of("x", "type=json json-schema=any"),
            List.of("x", "no rule"));

    private final RandomChoices random;
    private final Supplier<State> state;
    private final BooleanSupplier isNearTheEnd;

    RandomCommands(RandomChoices random, Supplier<State> state, BooleanSupplier isNearTheEnd) {
        this.random = random;
        this.state = state;
        this.isNearTheEnd = isNearTheEnd;
    }

    Command next(Instant now) {
        String namespace = random.oneOf(NAMESPACES);
        return switch (random.nextInt(18)) {
            case 0, 1 -> checked(new Command.Update(conditions(namespace), operations(true), random.nextBoolean()));
            case 2 -> checked(Command.Assign.of(namespace, random.oneOf(List.of(ImportMode.values())), values()));
            case 3 -> new Command.Schedule(List.of(), operations(true), now.plusSeconds(random.nextInt(200)));
            case 4, 5 -> new Command.Tick();
            case 6, 7 -> checked(ruleChange(namespace));
            case 8, 9, 10 -> checked(start(operations(false)));
            case 11 -> random.nextBoolean() ? limitChange() : compaction();
            case 12 -> accessChange();
            case 13 -> sealCommand();
            default -> control(random.nextInt(10) > 0 ? Rollouts.open(state.get()) : Rollouts.ended(state.get()));
        };
    }

    private Command accessChange() {
        String scope = random.oneOf(List.of(Grant.EVERYTHING, "prod", "prod/a", "prod/c", "lists"));
        return switch (random.nextInt(3)) {
            case 0 -> Grants.setMode(random.oneOf(List.of(AccessMode.values())));
            case 1 -> Grants.revoke(random.oneOf(PRINCIPALS), scope);
            default -> Grants.grant(new Grant(random.oneOf(PRINCIPALS), scope, random.oneOf(List.of(Right.values()))));
        };
    }

    /** A prefix is never unsealed and refuses plaintext, so one that other commands use is sealed only near the end. */
    private Command sealCommand() {
        String prefix = isNearTheEnd.getAsBoolean() ? "prod/c" : random.oneOf(List.of("vault", "vault/a"));
        byte[] key = new byte[32];
        key[0] = (byte) random.nextInt(2);
        Operation put = new Operation.Put(prefix, random.oneOf(KEYS), SealedText.of(SealedText.keyId(key), key));
        return random.nextInt(3) == 0
                ? Seals.seal(prefix, key)
                : checked(new Command.Update(List.of(), List.of(put), false));
    }

    /** Mostly with the looks that voters ask for, sometimes with outdated ones or none. */
    private Command checked(Command command) {
        int age = random.nextInt(20) == 0 ? 5 : 0;
        List<Condition> looks = NAMESPACES.stream()
                .flatMap(namespace -> Stream.of(namespace, SystemNamespaces.schema(namespace)))
                .<Condition>map(namespace -> new Condition.Unchanged(
                        namespace, Math.max(0, state.get().revision() - age)))
                .toList();
        return random.nextInt(4) == 0 ? command : new Command.Checked(command, looks, random.nextInt(4) == 0);
    }

    private List<Condition> conditions(String namespace) {
        return random.nextInt(8) == 0
                ? List.of(new Condition.Version(namespace, random.oneOf(KEYS), random.nextInt(2)))
                : List.of();
    }

    private List<Operation> operations(boolean mayExpire) {
        return Stream.generate(() -> operation(mayExpire))
                .limit(1 + random.nextInt(2))
                .toList();
    }

    private Operation operation(boolean mayExpire) {
        Duration expiresAfter = mayExpire && random.nextInt(5) == 0 ? Duration.ofMinutes(2) : null;
        return random.nextInt(4) == 0
                ? new Operation.Remove(random.oneOf(NAMESPACES), random.oneOf(KEYS))
                : new Operation.Put(random.oneOf(NAMESPACES), random.oneOf(KEYS), random.oneOf(VALUES), expiresAfter);
    }

    private Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            values.put(random.oneOf(KEYS), random.oneOf(VALUES));
        }
        return values;
    }

    private Command ruleChange(String namespace) {
        List<String> rule = random.oneOf(RULES);
        Operation operation = random.nextBoolean()
                ? new Operation.Remove(SystemNamespaces.schema(namespace), rule.get(0))
                : new Operation.Put(SystemNamespaces.schema(namespace), rule.get(0), rule.get(1));
        return new Command.Update(List.of(), List.of(operation), random.nextBoolean());
    }

    private Command limitChange() {
        long max = random.oneOf(List.of(35L, 1_000L, 1_000L));
        return new Command.ChangeLimits(new TreeMap<>(Map.of(Limit.VALUE_BYTES, max)));
    }

    private Command compaction() {
        return new Command.Compact(state.get().revision() / 2, new TreeMap<>());
    }

    /** Starts a rollout of those operations, by hand or from a plan. */
    Command start(List<Operation> operations) {
        return new Command.StartRollout(plan(), operations, random.nextBoolean(), random.nextBoolean());
    }

    private RolloutPlan plan() {
        Duration observation = Duration.ofMinutes(5);
        List<Step> byLabel = List.of(Step.nodes(1), Step.label("region", "eu"), Step.label("region", "us"));
        return random.oneOf(List.of(
                new RolloutPlan(Audience.nodes(), List.of(Step.nodes(1), Step.percent(50)), observation),
                new RolloutPlan(Audience.nodes(), byLabel.subList(random.nextInt(3), 3), observation),
                new RolloutPlan(Audience.requests().label("tier", "beta"), List.of(Step.percent(10)), observation)));
    }

    /** What a person or the leader does to one of those rollouts. */
    Command control(List<RolloutRecord> rollouts) {
        RolloutAction action = random.oneOf(List.of(RolloutAction.values()));
        if (rollouts.isEmpty()) {
            return Command.ControlRollout.byHand("unknown", action);
        }
        RolloutRecord rollout = random.oneOf(rollouts);
        long seen = rollout.revision() - (random.nextInt(8) == 0 ? 1 : 0);
        return switch (random.nextInt(3)) {
            case 0 -> Command.ControlRollout.byHand(rollout.id(), action);
            case 1 -> new Command.ControlRollout(rollout.id(), action, seen, "evidence");
            default -> new Command.AdmitNodes(rollout.id(), seen, admission());
        };
    }

    private Admission admission() {
        return new Admission(random.nextLong(AudienceHash.POSITIONS), List.of("node-2"), List.of("node-1"), 2);
    }
}
