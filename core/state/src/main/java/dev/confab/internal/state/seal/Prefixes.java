package dev.confab.internal.state.seal;

import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.SystemNamespaces;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A prefix is a namespace and all below it: {@code prod/acme} covers {@code prod/acme/orders}, and not {@code prod/acme2}. Pure. */
public final class Prefixes {

    private Prefixes() {}

    /** Returns the prefix, or throws {@link IllegalArgumentException} with what to write instead. */
    public static String require(String prefix) {
        NameRules.requireNamespace(prefix);
        SystemNamespaces.requireFree(prefix + "/");
        for (String segment : prefix.split("/", -1)) {
            if (segment.isEmpty() || segment.contains("*") || !segment.equals(segment.strip())) {
                throw new IllegalArgumentException(
                        "a prefix must have no wildcard, no empty segment and no blanks around a segment, was \""
                                + NameRules.abbreviated(prefix)
                                + "\"; write a namespace such as prod/acme, which covers all below it");
            }
        }
        return prefix;
    }

    public static boolean covers(String prefix, String namespace) {
        return namespace.startsWith(prefix)
                && (namespace.length() == prefix.length() || namespace.charAt(prefix.length()) == '/');
    }

    /** Returns the entry of the shortest prefix that covers the namespace, or null. */
    static <T> @Nullable T find(Map<String, T> byPrefix, String namespace) {
        for (int slash = namespace.indexOf('/'); slash >= 0; slash = namespace.indexOf('/', slash + 1)) {
            T found = byPrefix.get(namespace.substring(0, slash));
            if (found != null) {
                return found;
            }
        }
        return byPrefix.get(namespace);
    }
}
