package dev.confab.cli.image;

import java.util.Map;
import java.util.StringTokenizer;
import org.graalvm.nativeimage.RuntimeOptions;

/** Applies the options that {@code bin/confab} would give to the JVM. */
final class JavaOptions {

    static final String VARIABLE = "CONFAB_JAVA_OPTS";

    private static final Map<String, String> SIZES =
            Map.of("-Xmx", "MaxHeapSize", "-Xms", "MinHeapSize", "-Xmn", "MaxNewSize", "-Xss", "StackSize");

    private JavaOptions() {}

    /**
     * Warns of each option that only a JVM has, so that one environment serves both programs.
     *
     * @param options separated by blanks
     * @throws IllegalArgumentException if a value does not fit its option
     */
    static void apply(String options) {
        for (StringTokenizer words = new StringTokenizer(options); words.hasMoreTokens(); ) {
            String option = words.nextToken();
            if (!trySet(option)) {
                // Without its value, which may be a secret.
                System.err.println(
                        "warning: the native executable ignores " + option.split("=", 2)[0] + " in " + VARIABLE);
            }
        }
    }

    private static boolean trySet(String option) {
        String[] parts = option.split("=", 2);
        String name = parts[0];
        String value = parts.length == 2 ? parts[1] : "";
        if (name.startsWith("-D") && name.length() > 2) {
            System.setProperty(name.substring(2), value);
            return true;
        } else if (option.startsWith("-XX:+") || option.startsWith("-XX:-")) {
            return trySet(option, option.substring(5), Boolean.toString(option.charAt(4) == '+'));
        } else if (name.startsWith("-XX:")) {
            return trySet(option, name.substring(4), value);
        }
        String size = option.length() < 4 ? null : SIZES.get(option.substring(0, 4));
        return size != null && trySet(option, size, option.substring(4));
    }

    private static boolean trySet(String option, String name, String value) {
        RuntimeOptions.Descriptor known = RuntimeOptions.getDescriptor(name);
        if (known == null) {
            return false;
        }
        try {
            RuntimeOptions.set(name, known.convertValue(value));
            return true;
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("cannot use " + option + " in " + VARIABLE + ": " + e.getMessage(), e);
        }
    }
}
