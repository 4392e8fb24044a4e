package dev.confab;

import dev.confab.internal.replica.LocalLayer;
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

    private Overrides(SortedMap<String, String> values, boolean areVariables) {
        if (values.size() > KEYS_MAX) {
            throw new IllegalArgumentException(
                    "overrides must be at most " + KEYS_MAX + " keys, were " + values.size() + "; narrow the prefix");
        }
        this.layer = new LocalLayer(values, areVariables);
    }

    /** Those keys and values. */
    public static Overrides of(Map<String, String> values) {
        return new Overrides(new TreeMap<>(values), false);
    }

    /**
     * The system properties that begin with the prefix; what follows it is the key. With {@code confab.} the flag {@code
     * -Dconfab.checkout.timeout=1s} overrides {@code checkout.timeout}.
     */
    public static Overrides systemProperties(String prefix) {
        return systemProperties(prefix, System.getProperties());
    }

    static Overrides systemProperties(String prefix, Properties properties) {
        requirePrefix(prefix);
        SortedMap<String, String> found = new TreeMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (name.startsWith(prefix) && name.length() > prefix.length()) {
                found.put(name.substring(prefix.length()), properties.getProperty(name));
            }
        }
        return new Overrides(found, false);
    }

    /**
     * The environment variables that begin with the prefix. What follows it becomes the key: in lower case, {@code __} for a
     * dash, {@code _} for a dot. With {@code CONFAB_} the variable {@code CONFAB_CHECKOUT_MAX__WAIT} overrides {@code
     * checkout.max-wait}; settings find {@code maxWait} there too, and in {@code CONFAB_CHECKOUT_MAXWAIT} and {@code
     * CONFAB_CHECKOUT_MAX_WAIT}. One without a value counts for texts only. Those that Kubernetes sets for each service are left
     * out.
     */
    public static Overrides environment(String prefix) {
        return environment(prefix, System.getenv());
    }

    static Overrides environment(String prefix, Map<String, String> variables) {
        requirePrefix(prefix);
        SortedMap<String, String> found = new TreeMap<>();
        ServiceVariables ofServices = new ServiceVariables(variables);
        variables.forEach((name, value) -> {
            if (name.startsWith(prefix) && name.length() > prefix.length() && !ofServices.test(name)) {
                found.put(key(name.substring(prefix.length())), value);
            }
        });
        return new Overrides(found, true);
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
