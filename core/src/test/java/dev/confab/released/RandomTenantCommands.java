package dev.confab.released;

import dev.confab.access.ExactRead;
import dev.confab.access.Quota;
import dev.confab.access.Quota.Resource;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.quota.Capacity;
import dev.confab.internal.state.quota.Quotas;
import dev.confab.model.Limit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Random commands on quotas, exact reads and emptied namespaces, for {@link ReleasedDecisions}. Not thread-safe. */
final class RandomTenantCommands {

    private static final List<String> PREFIXES = List.of("prod", "prod/a", "prod/reviews", "prod/b");
    private static final List<String> NAMESPACES = List.of("prod", "prod/a", "prod/c", "lists/b");

    private final RandomChoices random;
    private final Supplier<State> state;

    RandomTenantCommands(RandomChoices random, Supplier<State> state) {
        this.random = random;
        this.state = state;
    }

    Command next() {
        String principal = random.oneOf(RandomCommands.PRINCIPALS);
        String namespace = random.oneOf(NAMESPACES);
        return switch (random.nextInt(14)) {
            case 0, 1, 2 -> Quotas.set(random.oneOf(PREFIXES), quota());
            case 3 -> Quotas.set(random.oneOf(PREFIXES), null);
            case 4 -> Grants.grant(new ExactRead(principal, namespace));
            case 5 -> Grants.revoke(principal, namespace);
            case 6 -> putOrRemove(SystemNamespaces.labels(namespace), "label-" + random.nextInt(3), "1");
            case 7 -> limitChange();
            case 8 -> reservedChange(principal, namespace);
            case 9 -> new Command.Sync();
            default -> putOrRemove("prod/reviews/" + random.nextInt(8), "key", "value");
        };
    }

    /** With one bound that the other commands reach. */
    private Quota quota() {
        Resource resource = random.oneOf(List.of(Resource.values()));
        long max = switch (resource) {
            case BYTES -> 2_000L * (1 + random.nextInt(6));
            case DAILY_BYTES -> 2_000L * (1 + random.nextInt(8));
            case NAMESPACES -> 1L + random.nextInt(20);
            default -> random.nextInt(2);
        };
        return Quota.standard().with(resource, max);
    }

    /** Now and then there is room for one more namespace, provided that the emptied ones do not count. */
    private Command limitChange() {
        long max = random.nextInt(6) == 0 ? Capacity.namespaces(state.get()) + 1 : Limit.NAMESPACES.byDefault();
        return new Command.ChangeLimits(new TreeMap<>(Map.of(Limit.NAMESPACES, max)));
    }

    /** Malformed permissions, and records that only the leader may write. */
    private Command reservedChange(String principal, String namespace) {
        return random.oneOf(List.of(
                putOrRemove(SystemNamespaces.exactReads(namespace), principal, "WRITE"),
                putOrRemove(SystemNamespaces.quota(namespace), "quota", "bytes=many"),
                putOrRemove(SystemNamespaces.QUOTA_USE, namespace, "0 0"),
                putOrRemove(SystemNamespaces.PINNED_VOTERS, "node-2", "promoted")));
    }

    private Command putOrRemove(String namespace, String key, String value) {
        Operation operation =
                random.nextBoolean() ? new Operation.Put(namespace, key, value) : new Operation.Remove(namespace, key);
        return new Command.Update(List.of(), List.of(operation), false);
    }
}
