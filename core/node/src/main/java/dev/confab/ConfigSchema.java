package dev.confab;

import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.Outcome;
import dev.confab.schema.JsonSchemaRule;
import dev.confab.schema.Rule;
import dev.confab.schema.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that values of a namespace have to keep, agreed on and versioned as the values are. From then on whatever writes to the
 * namespace fails with an {@code InvalidValueException} where a changed value breaks one. A change of rules fails with it too where
 * present values break a new one, unless it is {@linkplain #force forced}, and where a rule cannot be read. Thread-safe.
 *
 * <p>Under a {@linkplain Sealing sealed} prefix the writing node checks the plaintext. It needs the private key to compare with a stored
 * value, and to set a rule over stored values without {@link #force}. The rules themselves are not encrypted.
 *
 * <pre>{@code
 * confab.schema("prod/acme/orders").set(
 *         Rule.of("timeout").type(ValueKind.DURATION).required().min("1ms").max("1m").build(),
 *         Rule.compare("pool", "pool.min", "<=", "pool.max"),
 *         Rule.jsonSchema("route", routeSchema),
 *         Rule.of("route.*").jsonSchema("route").build());
 * }</pre>
 */
public final class ConfigSchema {

    private final String namespace;
    private final WriteContext context;
    private final boolean isForced;
    private final List<Condition> conditions;

    private ConfigSchema(String namespace, WriteContext context, boolean isForced, List<Condition> conditions) {
        this.namespace = namespace;
        this.context = context;
        this.isForced = isForced;
        this.conditions = conditions;
    }

    static ConfigSchema of(WriteContext context, String namespace) {
        ConfigView.requireNamespace(namespace);
        context.instance().requireHeld(namespace);
        return new ConfigSchema(namespace, context, false, List.of());
    }

    /** Returns these rules, changed on behalf of that author. Default: the node's name. */
    public ConfigSchema as(String newAuthor) {
        return new ConfigSchema(namespace, context.as(newAuthor), isForced, conditions);
    }

    /** Returns these rules, changed for that reason. */
    public ConfigSchema because(String newReason) {
        return new ConfigSchema(namespace, context.because(newReason), isForced, conditions);
    }

    /** Returns these rules, a change of them taking at most that long. */
    public ConfigSchema within(Duration newDeadline) {
        return new ConfigSchema(namespace, context.within(newDeadline), isForced, conditions);
    }

    /** Returns these rules, changed though present values break the new ones; what they break is in the {@link SchemaChange}. */
    public ConfigSchema force() {
        return forced(Force.ALL);
    }

    /**
     * As {@link #force()}, but only for the refusals with those codes. That of present values which break a new rule is {@code stored-value}.
     *
     * @throws IllegalArgumentException if one is no code
     */
    public ConfigSchema force(String code, String... more) {
        return forced(Force.of(code, more));
    }

    private ConfigSchema forced(Force force) {
        return new ConfigSchema(
                namespace, context.forced(force), isForced || force.covers(Code.STORED_VALUE), conditions);
    }

    /** Returns a handle whose writes end in a conflict if a rule was set or removed after that revision. */
    public ConfigSchema ifRevision(long revision) {
        Condition unchanged = new Condition.Unchanged(SystemNamespaces.schema(namespace), revision);
        return new ConfigSchema(namespace, context, isForced, List.of(unchanged));
    }

    /** The present rules, sorted by what they are about; those that this release cannot read are left out. */
    public List<Rule> rules() {
        return schema().rules();
    }

    /** The present rule about that key or pattern, or of that name with {@code rule:} or {@code json:} before it. */
    public Optional<Rule> rule(String target) {
        return rules().stream().filter(rule -> rule.target().equals(target)).findFirst();
    }

    /** The present rules as text, one on each line: what it is about, a colon, and what is said. */
    public String describe() {
        StringBuilder text = new StringBuilder();
        rules().forEach(rule ->
                text.append(rule.target()).append(": ").append(oneLine(rule)).append('\n'));
        return text.toString();
    }

    /** Between the parts of a JSON Schema a line end is a space, and in them there is none. */
    private static String oneLine(Rule rule) {
        return rule instanceof JsonSchemaRule ? rule.text().replace('\n', ' ').replace('\r', ' ') : rule.text();
    }

    /** What the present values break, at most the first hundred; checks all of them, on this node. Under a sealed prefix a value that this node cannot decrypt is listed too. */
    public List<Violation> breaches() {
        return context.node().writes().breaches(namespace, context.encryption()).listed();
    }

    /** Adds these rules, or puts them in the place of those about the same, all as one commit. */
    public CompletableFuture<SchemaChange> set(Rule... rules) {
        return change(puts(rules));
    }

    /** Removes the rules about these, as one commit; no effect where there are none. */
    public CompletableFuture<SchemaChange> remove(String... targets) {
        return change(removals(Arrays.stream(targets)));
    }

    /** What {@link #set} would do, by what this node has now. Asks nobody and writes nothing. */
    public DryRun dryRun(Rule... rules) {
        return context.dryRun(command(conditions, puts(rules)));
    }

    /**
     * Makes these rules the whole schema, as one commit: writes those that differ from the present ones and removes the others, also
     * those that this node has not heard of yet. Use {@link #ifRevision} to keep what somebody else has changed since you read it.
     */
    public CompletableFuture<SchemaChange> replace(Rule... rules) {
        List<Rule> wanted = List.of(rules);
        return change(() -> context.writeInTurn(
                replacing(wanted),
                turn -> turn.repeat(
                        "the schema of " + namespace,
                        attempt -> turn.write(replacing(wanted)),
                        conflict -> !conditions.contains(conflict.failed()))));
    }

    /** What {@link #replace} would do, by what this node has now. Asks nobody and writes nothing. */
    public DryRun dryRunReplace(Rule... rules) {
        return context.dryRun(command(conditions, replacement(rules(), List.of(rules))));
    }

    /** The namespace and how many rules it has. */
    @Override
    public String toString() {
        return "ConfigSchema[" + namespace + ", " + rules().size() + " rules]";
    }

    private CompletableFuture<SchemaChange> change(Stream<Operation> operations) {
        Command command = command(conditions, operations);
        return change(() -> context.write(command));
    }

    private CompletableFuture<SchemaChange> change(Supplier<CompletableFuture<Outcome>> write) {
        return context.node()
                .calls()
                .answer(() -> write.get()
                        .thenApplyAsync(
                                outcome -> new SchemaChange(outcome, isForced ? breaches() : List.of()),
                                context.steps()));
    }

    private Command command(List<Condition> all, Stream<Operation> operations) {
        return new Command.Checked(new Command.Update(all, operations.toList(), true), List.of(), isForced);
    }

    /** It has only the differences from this node's copy, so that must be current. */
    private Command replacing(List<Rule> wanted) {
        State state = context.node().replica().state();
        List<Condition> all = new ArrayList<>(conditions);
        all.add(new Condition.Unchanged(SystemNamespaces.schema(namespace), state.revision()));
        return command(all, replacement(state.schemaOf(namespace).rules(), wanted));
    }

    private Stream<Operation> puts(Rule... rules) {
        return Arrays.stream(rules)
                .map(rule -> new Operation.Put(SystemNamespaces.schema(namespace), rule.target(), rule.text()));
    }

    private Stream<Operation> removals(Stream<String> targets) {
        return targets.map(target -> new Operation.Remove(SystemNamespaces.schema(namespace), target));
    }

    private Stream<Operation> replacement(List<Rule> present, List<Rule> wanted) {
        Set<String> kept = wanted.stream().map(Rule::target).collect(Collectors.toSet());
        return Stream.concat(
                puts(wanted.stream().filter(rule -> !present.contains(rule)).toArray(Rule[]::new)),
                removals(present.stream().map(Rule::target).filter(target -> !kept.contains(target))));
    }

    private Schema schema() {
        return context.instance().reads().readableState().state().schemaOf(namespace);
    }
}
