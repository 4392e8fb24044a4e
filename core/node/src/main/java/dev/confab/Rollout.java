package dev.confab;

import dev.confab.internal.checks.Encryption;
import dev.confab.internal.findings.Force;
import dev.confab.internal.node.Node;
import dev.confab.internal.rollout.Forecast;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.WholeList;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.text.Log;
import dev.confab.internal.write.Writer;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Condition;
import dev.confab.model.Outcome;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutException;
import dev.confab.rollout.RolloutPreview;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A change that a few nodes or requests get first. Its values, the <i>candidates</i>, lie beside the stable ones. The leader widens the
 * audience step by step while all stay well and then promotes them; if a node is unwell, it aborts. Any other write of one of its keys
 * or lists aborts it too. Not thread-safe; make a new one for each start.
 */
public final class Rollout {

    private static final Log log = Log.of(Rollout.class);

    private final List<Operation> operations = new ArrayList<>();
    private final List<Condition> conditions = new ArrayList<>();
    private WriteContext context;
    private Audience audience = Audience.nodes();
    private List<Step> steps = List.of();
    private Duration observation = Duration.ofMinutes(5);
    private boolean isPaused;
    private boolean isFromPlan;

    Rollout(WriteContext context) {
        this.context = context;
    }

    /** Sets the key. If a key is named more than once, the last value counts. */
    public Rollout put(String namespace, String key, String value) {
        operations.add(new Operation.Put(SystemNamespaces.requireFree(namespace), key, value));
        return this;
    }

    /** Removes the key. */
    public Rollout remove(String namespace, String key) {
        operations.add(new Operation.Remove(SystemNamespaces.requireFree(namespace), key));
        return this;
    }

    /** Replaces the whole list; see {@link ConfigList#put(List)}. */
    public Rollout putList(String namespace, String name, List<?> items) {
        new WholeList(SystemNamespaces.requireFree(namespace), name)
                .replace(operations, ListKeys.flattened(name, items), null);
        return this;
    }

    /** Removes all keys of the list. */
    public Rollout removeList(String namespace, String name) {
        new WholeList(SystemNamespaces.requireFree(namespace), name).replace(operations, Map.of(), null);
        return this;
    }

    /** Lets {@link #start} fail if anything in the namespace has changed after that revision. */
    public Rollout ifRevision(String namespace, long revision) {
        conditions.add(new Condition.Unchanged(SystemNamespaces.requireFree(namespace), revision));
        return this;
    }

    /** Says who can get it before its promotion, which is for everybody. Default: all nodes. */
    public Rollout to(Audience newAudience) {
        audience = Objects.requireNonNull(newAudience, "audience");
        return this;
    }

    /** Says how much of the audience has it at each step: 1 to 100 steps that grow. Required. */
    public Rollout steps(Step... newSteps) {
        steps = List.of(newSteps);
        return this;
    }

    /** Says how long all must stay well at each step, up to 30 days. Default: 5 minutes. */
    public Rollout observe(Duration time) {
        observation = Objects.requireNonNull(time, "time");
        return this;
    }

    /** Starts it paused at its first step: it goes on by {@link RolloutControl}, and is still aborted if a node is unwell. */
    public Rollout paused() {
        isPaused = true;
        return this;
    }

    void markAsFromPlan() {
        isFromPlan = true;
    }

    /** Starts it on behalf of that author. Default: the node's name. */
    public Rollout as(String newAuthor) {
        context = context.as(newAuthor);
        return this;
    }

    /** Gives the reason for the change. */
    public Rollout because(String newReason) {
        context = context.because(newReason);
        return this;
    }

    /** Starts it although it breaks a list, a flag or the like; see {@link BreakingWriteException}. The commit's reason says so. */
    public Rollout force() {
        context = context.forced(Force.ALL);
        return this;
    }

    /**
     * As {@link #force()}, but only for the refusals with those {@linkplain dev.confab.model.Finding#code codes}.
     *
     * @throws IllegalArgumentException if one is no code
     */
    public Rollout force(String code, String... more) {
        context = context.forced(Force.of(code, more));
        return this;
    }

    /** Lets {@link #start} take at most that long. */
    public Rollout within(Duration newDeadline) {
        context = context.within(newDeadline);
        return this;
    }

    /**
     * What {@link #start} would do with the nodes that are there now. Writes nothing. It asks all nodes which keys they read, and blocks
     * for about a second if one does not answer.
     *
     * @throws IllegalArgumentException as {@link #start}; refusals are in the preview
     */
    public RolloutPreview preview() {
        Node node = context.node();
        Command.StartRollout command = command();
        DryRun dryRun = context.dryRun(command);
        List<String> plan = forecast(context, command)
                .thenApply(Forecast::lines)
                .exceptionally(failure -> List.of(
                        "the nodes could not be asked: " + failure.getCause().getMessage()))
                .join();
        return new RolloutPreview(
                dryRun.differences(),
                Stream.concat(plan.stream(), dryRun.warnings().stream().map(warning -> "warning: " + warning))
                        .toList(),
                Writer.unsupported(command, node.replica().state().settings()).or(dryRun::failure),
                dryRun.findings());
    }

    /**
     * Starts it, and logs the warnings of its {@link #preview}. It goes on if this node is closed.
     *
     * @return a future of its id. It fails as those of {@link ConfigMap} do, also if the candidates break the schema; with {@link
     *     dev.confab.rollout.RolloutException} if a namespace has an open rollout, a key has a temporary value, {@link #ifRevision} does not hold, or nothing would change
     * @throws IllegalArgumentException if it has no keys or no steps, or steps or observation time are not allowed
     */
    public CompletableFuture<String> start() {
        Command.StartRollout command = command();
        return context.node().calls().answer(() -> start(context, command, List.copyOf(conditions)));
    }

    /** The nodes are asked first: afterwards those with the candidates would count as taken. The start does not wait for them. */
    private static CompletableFuture<String> start(
            WriteContext context, Command.StartRollout command, List<Condition> conditions) {
        CompletableFuture<Forecast> forecast = forecast(context, command);
        CompletableFuture<String> started = context.write(
                        conditions.isEmpty() ? command : new Command.Checked(command, conditions, false))
                .thenApply(outcome -> {
                    outcome.warnings().forEach(warning -> log.warn("{}", warning));
                    return id(outcome);
                });
        started.thenAcceptBoth(
                forecast,
                (id, expected) -> expected.warnings()
                        .forEach(warning -> log.warn("rollout {}: {}; {}", id, warning, expected.end())));
        return started;
    }

    /** The forecast leaves out keys that keep their value, which it can tell only by the stored text. */
    private static CompletableFuture<Forecast> forecast(WriteContext context, Command.StartRollout command) {
        Node node = context.node();
        State state = node.replica().state();
        Encryption encryption = context.encryption();
        Command.StartRollout completed = (Command.StartRollout) WholeList.completed(state, command);
        List<Operation> comparable = completed.operations().stream()
                .map(each -> each instanceof Operation.Put put
                                && encryption.isStored(state, put.namespace(), put.key(), put.value())
                        ? new Operation.Put(
                                put.namespace(),
                                put.key(),
                                state.namespace(put.namespace())
                                        .get(put.key())
                                        .orElseThrow()
                                        .value())
                        : each)
                .toList();
        return node.surveys().forecast(new Command.StartRollout(command.plan(), comparable, command.isPaused()));
    }

    private static String id(Outcome started) {
        if (started instanceof Outcome.Conflict conflict) {
            throw new RolloutException(conflict.failed().namespace() + " was changed in revision " + conflict.actual()
                    + ", so the rollout was not started; read again, then decide");
        }
        return RolloutRecord.id(Writes.committed(started).token().epochCounter(), started.revision());
    }

    private Command.StartRollout command() {
        if (operations.isEmpty()) {
            throw new IllegalArgumentException("a rollout must have keys, had none; call put(...) or remove(...)");
        }
        return new Command.StartRollout(
                new RolloutPlan(audience, steps, observation), operations, isPaused, isFromPlan);
    }
}
