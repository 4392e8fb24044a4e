package dev.confab;

import dev.confab.history.Comparison;
import dev.confab.internal.findings.Force;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.WholeList;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Condition;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Several changes, over keys and namespaces, that are committed together or not at all. If all conditions hold, all changes are made, as
 * one revision; otherwise nothing is written, and the outcome is a {@link Outcome.Conflict} that names the condition. Not thread-safe;
 * make a new one for each commit.
 */
public final class Transaction {

    private final List<Condition> conditions = new ArrayList<>();
    final List<Operation> operations = new ArrayList<>();
    private WriteContext context;
    private boolean onlyIfChanged;
    private @Nullable Instant effectiveAt;

    Transaction(WriteContext context) {
        this.context = context;
    }

    /** Requires that the key still has that version. */
    public Transaction ifVersion(String namespace, String key, long version) {
        conditions.add(new Condition.Version(SystemNamespaces.requireFree(namespace), key, version));
        return this;
    }

    /** Requires that nothing in the namespace has changed after that revision, such as that of a {@link #dryRun}. */
    public Transaction ifRevision(String namespace, long revision) {
        conditions.add(new Condition.Unchanged(SystemNamespaces.requireFree(namespace), revision));
        return this;
    }

    /** Requires that the key does not exist. */
    public Transaction ifAbsent(String namespace, String key) {
        return ifVersion(namespace, key, Condition.ABSENT);
    }

    /** Sets the key. If a key is named more than once, the last value counts. */
    public Transaction put(String namespace, String key, String value) {
        operations.add(new Operation.Put(SystemNamespaces.requireFree(namespace), key, value));
        return this;
    }

    /** Sets the key for a time; see {@link ConfigMap#put(String, String, Duration)}. */
    public Transaction put(String namespace, String key, String value, Duration expiresAfter) {
        operations.add(new Operation.Put(
                SystemNamespaces.requireFree(namespace),
                key,
                value,
                Objects.requireNonNull(expiresAfter, "expiresAfter")));
        return this;
    }

    /** Replaces the whole list; see {@link ConfigList#put(List)}. */
    public Transaction putList(String namespace, String name, List<?> items) {
        list(namespace, name).replace(operations, ListKeys.flattened(name, items), null);
        return this;
    }

    /** Replaces the whole list for a time; see {@link ConfigList#put(List, Duration)}. */
    public Transaction putList(String namespace, String name, List<?> items, Duration expiresAfter) {
        Objects.requireNonNull(expiresAfter, "expiresAfter");
        list(namespace, name).replace(operations, ListKeys.flattened(name, items), expiresAfter);
        return this;
    }

    /** Removes all keys of the list. */
    public Transaction removeList(String namespace, String name) {
        list(namespace, name).replace(operations, Map.of(), null);
        return this;
    }

    private static WholeList list(String namespace, String name) {
        return new WholeList(SystemNamespaces.requireFree(namespace), name);
    }

    /**
     * Cancels what is pending: a scheduled change will not take effect, a temporary value becomes permanent, and with it the items of its list
     * that were written together with it. Where it has happened or
     * was cancelled before, the outcome of the transaction is a {@code Conflict}.
     */
    public Transaction cancel(Pending pending) {
        Condition.Version place =
                Objects.requireNonNull(pending, "pending").entry().place();
        conditions.add(place);
        operations.add(new Operation.Remove(place.namespace(), place.key()));
        return this;
    }

    /**
     * Lets the changes take effect at that time, on all nodes, as one commit of their own. Committed now is that they will: the
     * conditions count now, and whatever is there then is overwritten. A time that is past is due at once. Until then {@link
     * Confab#pending} shows it. A limit that forbids it then drops it, in a commit that says so. Under a {@linkplain Sealing sealed}
     * prefix the values are encrypted and checked by the schema now, and later only by {@code required}.
     *
     * @param time in whole milliseconds, at most 366 days ahead, by the time that is written into each commit
     */
    public Transaction effectiveAt(Instant time) {
        effectiveAt = Objects.requireNonNull(time, "time");
        return this;
    }

    /** Removes the key; no effect where it does not exist. */
    public Transaction remove(String namespace, String key) {
        operations.add(new Operation.Remove(SystemNamespaces.requireFree(namespace), key));
        return this;
    }

    /**
     * Commits nothing where every key has its value already, except the abort of a {@link Rollout} of one of them. Under a {@linkplain
     * Sealing sealed} prefix only a node with the private key can tell; on any other each value is a change.
     */
    public Transaction onlyIfChanged() {
        onlyIfChanged = true;
        return this;
    }

    /** Writes on behalf of that author. Default: the node's name. */
    public Transaction as(String newAuthor) {
        context = context.as(newAuthor);
        return this;
    }

    /** Gives the reason for the change. */
    public Transaction because(String newReason) {
        context = context.because(newReason);
        return this;
    }

    /** Writes it although it breaks a list, a flag or the like; see {@link BreakingWriteException}. The commit's reason says so. */
    public Transaction force() {
        context = context.forced(Force.ALL);
        return this;
    }

    /**
     * As {@link #force()}, but only for the refusals with those {@linkplain dev.confab.model.Finding#code codes}.
     *
     * @throws IllegalArgumentException if one is no code
     */
    public Transaction force(String code, String... more) {
        context = context.forced(Force.of(code, more));
        return this;
    }

    /** Takes at most that long. */
    public Transaction within(Duration newDeadline) {
        context = context.within(newDeadline);
        return this;
    }

    /** What {@link #commit} would do, by what this node has now. Asks nobody, writes nothing, and may be called again; throws as that. */
    public DryRun dryRun() {
        DryRun asked = context.dryRun(command());
        return effectiveAt == null ? asked : asked.withDifferencesOf(context.dryRun(asOfNow(), null));
    }

    /**
     * Submits it; the future fails as those of {@link ConfigMap} do.
     *
     * @throws IllegalStateException where it takes effect later and also cancels something, or asks for {@link #onlyIfChanged}
     */
    public CompletableFuture<Outcome> commit() {
        return context.commit(command());
    }

    /**
     * Requires that no rollout there has started or ended after that revision, which {@link #ifRevision} misses. The schema must be unchanged
     * too, since a write also aborts a rollout whose candidates would then break a rule.
     */
    void ifSameRollout(String namespace, long revision) {
        conditions.add(new Condition.Unchanged(SystemNamespaces.candidates(namespace), revision));
        conditions.add(new Condition.Unchanged(SystemNamespaces.schema(namespace), revision));
    }

    /**
     * Gives the keys that order. It writes only the records that differ, on condition that the order is unchanged, also since the revision
     * of an earlier {@link #ifRevision}.
     */
    void arrange(String namespace, List<String> keys) {
        State state = context.node().replica().state();
        OrderWrites.arranging(state, namespace, keys).ifPresent(order -> {
            Namespace present = state.namespace(order.namespace());
            long seen = present.revision();
            for (Condition condition : conditions) {
                if (condition instanceof Condition.Unchanged since && namespace.equals(since.namespace())) {
                    seen = Math.min(seen, since.revision());
                }
            }
            conditions.add(new Condition.Unchanged(order.namespace(), seen));
            Comparison.of("", present.toMap(), "", order.values()).keys().forEach(name -> {
                String lines = order.values().get(name);
                operations.add(
                        lines == null
                                ? new Operation.Remove(order.namespace(), name)
                                : new Operation.Put(order.namespace(), name, lines));
            });
        });
    }

    private Command command() {
        if (effectiveAt == null) {
            return asOfNow();
        }
        if (onlyIfChanged || operations.stream().map(Operation::namespace).anyMatch(SystemNamespaces::isReserved)) {
            throw new IllegalStateException(
                    "a transaction that takes effect later must neither cancel what is pending nor"
                            + " be onlyIfChanged(); make it two transactions");
        }
        return new Command.Schedule(conditions, operations, effectiveAt);
    }

    private Command asOfNow() {
        return new Command.Update(conditions, operations, onlyIfChanged);
    }
}
