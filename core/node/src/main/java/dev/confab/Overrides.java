package dev.confab;

import dev.confab.internal.replica.Hider;
import dev.confab.internal.replica.LocalLayer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keys and values that count in this process only, above all that is agreed on: what an operator sets on one machine, or a test.
 * Read once, when it is made. Immutable.
 */
public final class Overrides {

    /** How many keys one may have. */
    public static final int KEYS_MAX = 10_000;

    private final LocalLayer layer;

    private Overrides(SortedMap<String, String> values, boolean areVariables, Map<String, Hider> origins) {
        if (values.size() > KEYS_MAX) {
            throw new IllegalArgumentException(
                    "overrides must be at most " + KEYS_MAX + " keys, were " + values.size() + "; narrow the prefix");
        }
        this.layer = new LocalLayer(values, areVariables, origins);
    }

    /** Those keys and values. */
    public static Overrides of(Map<String, String> values) {
        return new Overrides(new TreeMap<>(values), false, Map.of());
    }

    /**
     * The system properties that begin with the prefix; what follows it is the key. With {@code orders.} the flag {@code
     * -Dorders.checkout.timeout=1s} overrides {@code checkout.timeout}. Use a prefix of your own: {@code confab.} is that of the options.
     */
    public static Overrides systemProperties(String prefix) {
        return systemProperties(prefix, System.getProperties());
    }

    static Overrides systemProperties(String prefix, Properties properties) {
        requirePrefix(prefix);
        SortedMap<String, String> found = new TreeMap<>();
        Map<String, Hider> origins = new HashMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (name.startsWith(prefix) && name.length() > prefix.length()) {
                String key = name.substring(prefix.length());
                found.put(key, properties.getProperty(name));
                origins.put(key, new Hider(Hider.Kind.SYSTEM_PROPERTY, name));
            }
        }
        return new Overrides(found, false, origins);
    }

    /**
     * The environment variables that begin with the prefix. What follows it becomes the key: in lower case, {@code __} for a
     * dash, {@code _} for a dot or between two words. With {@code ORDERS_}, both {@code ORDERS_CHECKOUT_MAX_WAIT} and {@code
     * ORDERS_CHECKOUT_MAXWAIT} override {@code checkout.max-wait} and {@code checkout.maxWait}. A stored key keeps its name.
     * One without a value counts for texts only. Those that Kubernetes sets for each service are left
     * out. Use a prefix of your own: a variable with Confab's sets an option, or fails the start if it only resembles one.
     */
    public static Overrides environment(String prefix) {
        return environment(prefix, System.getenv());
    }

    static Overrides environment(String prefix, Map<String, String> variables) {
        requirePrefix(prefix);
        SortedMap<String, String> found = new TreeMap<>();
        Map<String, Hider> origins = new HashMap<>();
        ServiceVariables ofServices = new ServiceVariables(variables);
        variables.forEach((name, value) -> {
            if (name.startsWith(prefix) && name.length() > prefix.length() && !ofServices.test(name)) {
                String key = key(name.substring(prefix.length()));
                found.put(key, value);
                origins.put(key, new Hider(Hider.Kind.VARIABLE, name));
            }
        });
        return new Overrides(found, true, origins);
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replace("__", "-").replace('_', '.');
    }

    private static void requirePrefix(String prefix) {
        if (prefix.isBlank()) {
            throw new IllegalArgumentException(
                    "prefix must not be blank: what is set for other programs would count as configuration");
        }
    }

    LocalLayer layer() {
        return layer;
    }

    /** The keys; values stay out of logs. */
    @Override
    public String toString() {
        return "Overrides" + layer;
    }
}
