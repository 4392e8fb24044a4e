package dev.confab.faulttest.client;

import dev.confab.internal.state.Operation;
import dev.confab.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.ToLongBiFunction;

/**
 * What clients ask for: a few hot registers in two namespaces, so that they meet. Values are unique, they name their write.
 * The same seed asks for the same, as long as the versions it is shown are the same. Not thread-safe.
 */
public final class Workload {

    public static final int KEYS = 6;

    /** The prefix of all keys but the last, so that they can be bound to a record. */
    static final String RECORD = "key";

    /** The last key is this flag. A value alone is a rule that matches everybody. */
    static final String FLAG = "hot";

    static final String FLAG_KEY = "flags." + FLAG;

    /**
     * Where marks are put: one namespace for each life of a node. In one for all, a namespace that forgets its oldest tombstones would
     * let a new mark begin at a version above 1, and that says that a write was applied twice.
     */
    private static final String MARKS = "marks/";

    private static final long IDS_OF_A_LIFE = 1_000_000;

    private final String prefix;
    private final Random random;

    /** A transaction without its mark. Immutable. */
    public record Request(List<Condition.Version> conditions, List<Operation> operations) {}

    public Workload(String prefix, long seed) {
        this.prefix = prefix;
        this.random = new Random(seed);
    }

    public static List<String> namespaces(String prefix) {
        return List.of(prefix + "/a", prefix + "/b");
    }

    public static Operation mark(long id) {
        return new Operation.Put(MARKS + id / IDS_OF_A_LIFE, Long.toString(id), "1");
    }

    public static boolean holdsMarks(String namespace) {
        return namespace.startsWith(MARKS);
    }

    public String namespace() {
        return namespaces(prefix).get(random.nextInt(2));
    }

    public String key() {
        return key(random.nextInt(KEYS));
    }

    /** The key with that index, from 0 to below {@link #KEYS}. */
    public static String key(int index) {
        return index == KEYS - 1 ? FLAG_KEY : RECORD + "." + (char) ('a' + index);
    }

    /** Of 100: 45 puts, 25 compare-and-set, 12 removals, 18 transactions over both namespaces, half of them conditional. */
    public Request next(long id, ToLongBiFunction<String, String> versions) {
        int kind = random.nextInt(100);
        String namespace = namespace();
        String key = key();
        Operation put = new Operation.Put(namespace, key, "v" + id);
        if (kind < 45) {
            return new Request(List.of(), List.of(put));
        } else if (kind < 70) {
            return new Request(List.of(condition(namespace, key, versions)), List.of(put));
        } else if (kind < 82) {
            return new Request(List.of(), List.of(new Operation.Remove(namespace, key)));
        }
        return transaction(id, versions);
    }

    private Condition.Version condition(String namespace, String key, ToLongBiFunction<String, String> versions) {
        long seen = versions.applyAsLong(namespace, key);
        return new Condition.Version(namespace, key, random.nextInt(5) == 0 ? seen + 1 : seen);
    }

    private Request transaction(long id, ToLongBiFunction<String, String> versions) {
        List<Operation> operations = new ArrayList<>();
        for (String namespace : namespaces(prefix)) {
            int first = random.nextInt(KEYS);
            operations.add(new Operation.Put(namespace, key(first), "v" + id));
            String second = key((first + 1) % KEYS);
            operations.add(
                    random.nextInt(3) == 0
                            ? new Operation.Remove(namespace, second)
                            : new Operation.Put(namespace, second, "v" + id + "-2"));
        }
        List<Condition.Version> conditions =
                random.nextBoolean() ? List.of(condition(namespace(), key(), versions)) : List.of();
        return new Request(conditions, operations);
    }
}
