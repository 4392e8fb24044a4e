package dev.confab.internal.state.access;

import java.util.List;
import java.util.stream.Stream;

/**
 * Who sent a command, as the leader has proven it. Immutable.
 *
 * @param principal a certificate, or the user of a token; empty if nothing is proven, as without TLS
 * @param groups the principals of a token's groups
 * @param name of a token's user, for people; it proves nothing, and may be empty
 */
public record Caller(Role role, String principal, List<String> groups, String name) {

    /** How many bytes a caller may have in the log. A batch leaves 1 KiB of room. */
    public static final int BYTES_MAX = 1_000;

    /** The leader itself, for the commands that it proposes of its own accord. */
    public static final Caller LEADER = new Caller(Role.LEADER, "", List.of());

    /** A member whose certificate has no name. */
    public static final Caller ANONYMOUS = new Caller(Role.MEMBER, "", List.of());

    /** A member of a cluster without TLS. */
    public static final Caller INSECURE = new Caller(Role.INSECURE, "", List.of());

    /** What a caller may do without a grant. */
    public enum Role {
        /** Nothing. */
        MEMBER,
        /** The cluster has no TLS, so nobody could prove a right: it may seal prefixes unless grants are enforced. */
        INSECURE,
        /** It has a voter's certificate and sent no token, so it administers everything. */
        VOTER,
        /** It may also propose the leader's commands. */
        LEADER,
        /** Nothing at all: it had more than {@link #BYTES_MAX} bytes, so the log has only the beginning of its principal. */
        TOO_LARGE
    }

    public Caller {
        groups = List.copyOf(groups);
    }

    public Caller(Role role, String principal, List<String> groups) {
        this(role, principal, groups, "");
    }

    public Caller withGroups(List<String> others) {
        return new Caller(role, principal, others, name);
    }

    public Caller named(String other) {
        return new Caller(role, principal, groups, other);
    }

    /** Whether it is a node's certificate, and not a token. */
    public boolean isCertificate() {
        return principal.startsWith("cert:");
    }

    /** The principal and its groups; empty if nothing is proven. */
    public List<String> principals() {
        return principal.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(principal), groups.stream()).toList();
    }

    /** A node that sent no token. */
    public static Caller ofCertificate(String name, boolean mayVote) {
        return new Caller(mayVote ? Role.VOTER : Role.MEMBER, "cert:" + name, List.of());
    }

    /** The holder of a valid token; the arguments are principals, such as {@code user:alice}. */
    public static Caller ofToken(String user, List<String> groups) {
        return new Caller(Role.MEMBER, user, groups);
    }
}
