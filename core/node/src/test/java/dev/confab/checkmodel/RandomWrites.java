package dev.confab.checkmodel;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.Rollout;
import dev.confab.Transaction;
import dev.confab.checkmodel.Write.Edit;
import dev.confab.checkmodel.Write.Kind;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.ImportMode;
import dev.confab.model.Pending;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws writes of a few keys in three layers, by all ways of the Java API. Not thread-safe. */
final class RandomWrites {

    static final String APP = "prod/app";
    static final String SEALED = APP + "/secrets";
    static final List<String> LAYERS = List.of(SEALED, APP, "prod");

    static final String LIST = "hosts";
    static final String FLAG = "flags.login";
    static final String PASSWORD = "db.password";

    static final Map<String, String> FLAG_TYPES = new TreeMap<>(Map.of(
            "true", "boolean",
            "false", "boolean",
            "true for 10%; false", "boolean",
            "20", "number",
            "flase", "text",
            "true for; false", "mistake"));

    /** The voters enforce the first and the last, unless the values are sealed. */
    static final List<Constraint> RULES = List.of(
            new Constraint(Rule.parse("size", "type=integer"), List.of("size"), values -> isNumber(values.get(0))),
            new Constraint(Rule.parse("port", "regex=[0-9]+"), List.of("port"), values -> isNumber(values.get(0))),
            new Constraint(
                    Rule.compare("pool", "min", "<=", "max"),
                    List.of("min", "max"),
                    values -> Integer.parseInt(values.get(0)) <= Integer.parseInt(values.get(1))));

    /** A rule, and what it means for the values of its keys. */
    record Constraint(Rule rule, List<String> keys, Predicate<List<String>> holds) {
        boolean isBrokenBy(List<@Nullable String> values) {
            List<String> present = values.stream().filter(Objects::nonNull).toList();
            return present.size() == keys.size() && !holds.test(present);
        }
    }

    private final Confab confab;
    private final SplittableRandom random;
    private final Instant start = Instant.now();

    /** An episode stays with some namespaces and kinds of keys, so that its writes meet. */
    private final List<String> namespaces;

    private final List<Function<String, Edit>> topics;
    private int number;

    RandomWrites(Confab confab, SplittableRandom random) {
        this.confab = confab;
        this.random = random;
        this.namespaces = List.of(oneOf(LAYERS), oneOf(LAYERS));
        List<Function<String, Edit>> all =
                List.of(this::item, this::item, this::flag, this::secret, this::ruled, this::compared);
        this.topics = List.of(oneOf(all), oneOf(all));
    }

    /** The key that shows whether a schedule of that namespace took effect. */
    static String marker(String namespace) {
        return "marker-" + LAYERS.indexOf(namespace);
    }

    Write next() {
        number++;
        List<Supplier<Write>> ways = List.of(
                this::single,
                this::single,
                this::single,
                this::temporary,
                this::list,
                this::list,
                this::transaction,
                this::schedule,
                this::schedule,
                this::importValues,
                this::rollout,
                this::rules,
                this::rules,
                this::neverRefused);
        return oneOf(ways).get();
    }

    private Write single() {
        Edit edit = edit(oneOf(namespaces));
        String key = edit.key();
        String value = edit.value();
        long version = state().namespace(edit.namespace())
                .get(key)
                .map(stored -> stored.version())
                .orElse(0L);
        List<Function<ConfigMap, CompletableFuture<?>>> calls = value == null
                ? List.of(map -> map.remove(key), map -> version == 0 ? map.remove(key) : map.removeIf(key, version))
                : List.of(
                        map -> map.put(key, value),
                        map -> version == 0 ? map.putIfAbsent(key, value) : map.compareAndSet(key, version, value));
        Function<ConfigMap, CompletableFuture<?>> call = oneOf(calls);
        return like(
                "write", List.of(edit), by -> call.apply(by.map(edit.namespace())), by -> add(by.transaction(), edit));
    }

    private Write temporary() {
        Edit edit = edit(oneOf(namespaces));
        String value = edit.value();
        if (value == null) {
            return temporary();
        }
        Duration time = time();
        return like(
                "put for " + time,
                List.of(edit),
                by -> by.map(edit.namespace()).put(edit.key(), value, time),
                by -> by.transaction().put(edit.namespace(), edit.key(), value, time));
    }

    private Write list() {
        String name = oneOf(namespaces);
        List<String> items = items();
        Duration time = time();
        int index = random.nextInt(2);
        return oneOf(List.of(
                like(
                        "list.put " + name + items,
                        List.of(),
                        by -> by.map(name).list(LIST).put(items),
                        by -> by.transaction().putList(name, LIST, items)),
                like(
                        "list.put for " + time + " " + name + items,
                        List.of(),
                        by -> by.map(name).list(LIST).put(items, time),
                        by -> by.transaction().putList(name, LIST, items, time)),
                like(
                        "list.remove " + name,
                        List.of(),
                        by -> by.map(name).list(LIST).remove(),
                        by -> by.transaction().removeList(name, LIST)),
                plain(
                        Kind.CHECKED,
                        "list.removeItem " + name + " " + index,
                        by -> by.map(name).list(LIST).removeItem(index)),
                plain(
                        Kind.CHECKED,
                        "list.renumber " + name,
                        by -> by.map(name).list(LIST).renumber())));
    }

    private Write transaction() {
        List<Edit> edits = edits(() -> oneOf(namespaces));
        Function<Author, Transaction> make = by -> addAll(by.transaction(), edits);
        return like("transaction", edits, make.andThen(Transaction::commit), make);
    }

    private Write schedule() {
        String name = oneOf(namespaces);
        Duration time = time();
        String marker = String.valueOf(number);
        boolean isOfList = random.nextInt(4) == 0;
        List<String> items = items();
        List<Edit> edits = isOfList ? editsOf(name, items) : edits(() -> name);
        Function<Author, Transaction> make = by -> {
            Transaction schedule =
                    addAll(by.transaction(), isOfList ? List.of() : edits).put(name, marker(name), marker);
            return (isOfList ? schedule.putList(name, LIST, items) : schedule).effectiveAt(start.plus(time));
        };
        String text = "schedule in " + time + (isOfList ? " " + name + items : "");
        return like(text, edits, make.andThen(Transaction::commit), make);
    }

    private Write importValues() {
        String name = oneOf(namespaces);
        ImportMode mode = oneOf(List.of(ImportMode.MERGE, ImportMode.REPLACE));
        List<Edit> edits =
                edits(() -> name).stream().filter(edit -> edit.value() != null).toList();
        Map<String, String> values = new TreeMap<>();
        edits.forEach(edit -> values.put(edit.key(), Objects.requireNonNull(edit.value())));
        long revision = random.nextBoolean() ? state().revision() : -1;
        return new Write(
                mode == ImportMode.MERGE ? Kind.MERGE : Kind.REPLACE,
                "import " + mode + " " + name,
                edits,
                by -> revision < 0
                        ? by.map(name).importValues(values, mode)
                        : by.map(name).importIfRevision(values, mode, revision),
                by -> by.map(name).dryRunImport(values, mode).failure());
    }

    private Write rollout() {
        String name = oneOf(namespaces);
        boolean isOfList = random.nextInt(4) == 0;
        List<String> items = items();
        List<Edit> edits = isOfList ? editsOf(name, items) : edits(() -> name);
        Function<Author, Rollout> make = by -> {
            Rollout rollout = isOfList ? by.rollout().putList(name, LIST, items) : by.rollout();
            for (Edit edit : isOfList ? List.<Edit>of() : edits) {
                String value = edit.value();
                rollout = value == null ? rollout.remove(name, edit.key()) : rollout.put(name, edit.key(), value);
            }
            return rollout.to(Audience.nodes().label("role", "nobody"))
                    .steps(Step.nodes(1))
                    .paused();
        };
        return new Write(
                Kind.ROLLOUT,
                "rollout" + (isOfList ? " " + name + items : ""),
                edits,
                make.andThen(Rollout::start),
                by -> make.apply(by).preview().failure());
    }

    private Write rules() {
        String name = oneOf(namespaces);
        Rule rule = oneOf(RULES).rule();
        Write set = new Write(
                Kind.CHECKED,
                "schema.set " + name + " " + rule.target(),
                List.of(),
                by -> by.schema(name).set(rule),
                by -> by.schema(name).dryRun(rule).failure());
        Write replace = new Write(
                Kind.CHECKED,
                "schema.replace " + name + " " + rule.target(),
                List.of(),
                by -> by.schema(name).replace(rule),
                by -> by.schema(name).dryRunReplace(rule).failure());
        Write remove = plain(
                Kind.CHECKED,
                "schema.remove " + name + " " + rule.target(),
                by -> by.schema(name).remove(rule.target()));
        return oneOf(List.of(set, set, set, replace, remove));
    }

    private Write neverRefused() {
        String name = oneOf(namespaces);
        long revision = Math.max(1, state().revision() - random.nextInt(5));
        List<Write> writes = new ArrayList<>();
        writes.add(new Write(
                Kind.NEVER_REFUSED,
                "rollback " + name + " to " + revision,
                List.of(),
                by -> by.rollback().namespace(name).to(revision).commit(),
                by -> by.rollback().namespace(name).to(revision).dryRun().failure(),
                revision));
        if (!confab.pending().isEmpty()) {
            Pending pending = oneOf(confab.pending());
            writes.add(plain(Kind.NEVER_REFUSED, "cancel " + pending.id(), by -> by.cancel(pending)));
        }
        Rollouts.openIn(state(), name).ifPresent(open -> {
            writes.add(plain(
                    Kind.NEVER_REFUSED,
                    "promote " + name,
                    by -> by.rollout(open.id()).promote()));
            writes.add(plain(
                    Kind.NEVER_REFUSED,
                    "abort " + name,
                    by -> by.rollout(open.id()).abort()));
        });
        return oneOf(writes);
    }

    /** A write with the dry run of that transaction. */
    private static Write like(
            String text,
            List<Edit> edits,
            Function<Author, CompletableFuture<?>> call,
            Function<Author, Transaction> same) {
        return new Write(
                Kind.CHECKED, text, edits, call, by -> same.apply(by).dryRun().failure());
    }

    private static Write plain(Kind kind, String text, Function<Author, CompletableFuture<?>> call) {
        return new Write(kind, text, List.of(), call, null);
    }

    private static Transaction addAll(Transaction first, List<Edit> edits) {
        Transaction transaction = first;
        for (Edit edit : edits) {
            transaction = add(transaction, edit);
        }
        return transaction;
    }

    private static Transaction add(Transaction transaction, Edit edit) {
        String value = edit.value();
        return value == null
                ? transaction.remove(edit.namespace(), edit.key())
                : transaction.put(edit.namespace(), edit.key(), value);
    }

    private static List<Edit> editsOf(String namespace, List<String> items) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> new Edit(namespace, LIST + "[" + i + "]", items.get(i)))
                .toList();
    }

    /** One or two, of different keys. */
    private List<Edit> edits(Supplier<String> namespace) {
        Map<String, Edit> edits = new TreeMap<>();
        Stream.generate(() -> edit(namespace.get()))
                .limit(1 + random.nextInt(2))
                .forEach(edit -> edits.put(edit.key(), edit));
        return List.copyOf(edits.values());
    }

    private Edit edit(String namespace) {
        Edit edit = oneOf(topics).apply(namespace);
        return random.nextInt(4) == 0 ? new Edit(namespace, edit.key(), null) : edit;
    }

    private Edit item(String namespace) {
        String key = LIST + oneOf(List.of("[0]", "[0]", "[1]", "[1]", "[2]", "[3]", ""));
        return new Edit(namespace, key, textOrCopy(key));
    }

    /** Nothing is known of a sealed flag. */
    private Edit flag(String namespace) {
        return namespace.equals(SEALED)
                ? secret(namespace)
                : new Edit(namespace, FLAG, oneOf(List.copyOf(FLAG_TYPES.keySet())));
    }

    private Edit secret(String namespace) {
        String key = namespace.equals(SEALED) ? oneOf(List.of(PASSWORD, "spare")) : PASSWORD;
        return new Edit(namespace, key, textOrCopy(key));
    }

    private Edit ruled(String namespace) {
        return new Edit(namespace, oneOf(List.of("size", "port")), oneOf(List.of("", "x")) + number);
    }

    private Edit compared(String namespace) {
        return new Edit(namespace, oneOf(List.of("min", "max")), String.valueOf(random.nextInt(1, 9) * 100 + number));
    }

    /** Now and then the sealed text of another key. */
    private String textOrCopy(String key) {
        List<String> texts = new ArrayList<>();
        for (String other : List.of(PASSWORD, "spare", LIST + "[1]")) {
            String text = state().namespace(SEALED).value(other);
            if (text != null && !other.equals(key)) {
                texts.add(text);
            }
        }
        return !texts.isEmpty() && random.nextInt(4) == 0 ? oneOf(texts) : "v" + number;
    }

    private List<String> items() {
        return IntStream.range(0, random.nextInt(4))
                .mapToObj(i -> "v" + number + "-" + i)
                .toList();
    }

    /** No two writes have the same, so the order of what is due does not depend on the clock. */
    private Duration time() {
        return Duration.ofDays(random.nextInt(1, 5)).plusMinutes(10L * number);
    }

    private State state() {
        return NodeAccess.CONFAB.get().node(confab).replica().state();
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static boolean isNumber(String text) {
        return text.chars().allMatch(Character::isDigit);
    }
}
