package dev.confab.internal.state.access;

import dev.confab.access.Grant;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.SystemNamespaces;
import java.util.regex.Pattern;

/**
 * What may be the principal and the namespace of a grant. A grant that could never match, or would match other names than it seems to, is
 * refused. Voters decide by this, so what it accepts changes only with the version of the rules. Pure.
 */
public final class GrantNames {

    /** How many segments the namespace of a grant may have. It bounds the lookups for one check. */
    static final int SEGMENTS_MAX = 16;

    private static final Pattern KIND = Pattern.compile("cert|(user|group)(@[a-z0-9-]{1,32})?");

    private GrantNames() {}

    /** Returns the principal, or throws {@link IllegalArgumentException} with what to write instead. */
    public static String requirePrincipal(String principal) {
        NameRules.requireName(principal, "a principal");
        int colon = principal.indexOf(':');
        if (colon < 0 || !KIND.matcher(principal.substring(0, colon)).matches()) {
            throw new IllegalArgumentException("a principal must begin with cert:, user: or group:, as in user:alice,"
                    + " or with user@<issuer>: or group@<issuer>:, where <issuer> is 1 to 32 of a-z, 0-9 and -; was "
                    + quoted(principal));
        }
        String name = principal.substring(colon + 1);
        if (name.isEmpty() || !name.equals(name.strip())) {
            throw new IllegalArgumentException("a principal must have a name after the colon, without blanks around it,"
                    + " as in user:alice; was " + quoted(principal));
        }
        if (name.equals("*")) {
            throw new IllegalArgumentException("a principal must be one certificate, user or group, was "
                    + quoted(principal) + "; there are no wildcards, so grant to each of them or to a group");
        }
        return principal;
    }

    /** Returns the namespace, or throws {@link IllegalArgumentException} with what to write instead. */
    public static String requireNamespace(String namespace) {
        NameRules.requireNamespace(namespace);
        if (namespace.equals(Grant.EVERYTHING)) {
            return namespace;
        }
        if (SystemNamespaces.isReserved(namespace + "/")) {
            throw new IllegalArgumentException("a grant must not be for " + quoted(namespace)
                    + ", which Confab keeps for itself; the grant for a namespace covers its schema and labels");
        }
        String[] segments = namespace.split("/", SEGMENTS_MAX + 1);
        if (segments.length > SEGMENTS_MAX) {
            throw new IllegalArgumentException("the namespace of a grant must have at most " + SEGMENTS_MAX
                    + " segments, " + quoted(namespace) + " has more; grant one above it");
        }
        for (String segment : segments) {
            if (segment.isEmpty() || segment.contains("*") || !segment.equals(segment.strip())) {
                throw new IllegalArgumentException(
                        "the namespace of a grant must have no wildcard, no empty segment and"
                                + " no blanks around a segment, was " + quoted(namespace) + "; write "
                                + suggestion(namespace)
                                + ", which covers all below it");
            }
        }
        return namespace;
    }

    /** The segments up to the first wildcard, cleaned. */
    private static String suggestion(String namespace) {
        StringBuilder kept = new StringBuilder();
        for (String segment : namespace.split("/", -1)) {
            String name = segment.replace("*", "").strip();
            if (!name.isEmpty()) {
                kept.append(kept.length() == 0 ? "" : "/").append(name);
            }
            if (segment.contains("*")) {
                break;
            }
        }
        return kept.length() == 0 ? "a namespace or \"*\"" : quoted(kept.toString());
    }

    private static String quoted(String name) {
        return '"' + NameRules.abbreviated(name) + '"';
    }
}
