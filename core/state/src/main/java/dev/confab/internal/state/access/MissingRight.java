package dev.confab.internal.state.access;

import dev.confab.access.PermissionDeniedException;
import dev.confab.access.Right;
import dev.confab.internal.state.Decision;
import dev.confab.schema.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a caller is denied. Immutable.
 *
 * <p>It is remembered and answered as a {@link Decision.Invalid}, which every release can read. Its one violation has an empty key, so no
 * schema can produce it.
 *
 * @param namespace a reserved one if no grant would help
 */
public record MissingRight(String principal, String namespace, Right right) {

    private static final String DENIED = "denied";

    /** The namespace is cut as in a violation: a denied one has not met the limits yet, and is kept in memory. */
    public MissingRight {
        namespace = new Violation(namespace, "", "", "", "").namespace();
    }

    /** Returns what that decision denies; empty if it is no denial. */
    public static Optional<MissingRight> in(Decision decision) {
        if (!(decision instanceof Decision.Invalid invalid)
                || invalid.violations().size() != 1) {
            return Optional.empty();
        }
        Violation only = invalid.violations().get(0);
        return Stream.of(Right.values())
                .map(right -> new MissingRight(only.rule(), only.namespace(), right))
                .filter(missing -> missing.toViolation().equals(only))
                .findFirst();
    }

    public Decision.Invalid toDecision(long revision) {
        return new Decision.Invalid(revision, List.of(toViolation()), 1);
    }

    public PermissionDeniedException toException() {
        return new PermissionDeniedException(principal, namespace, right);
    }

    /** Older releases print it as {@code prod/acme (cert:orders) must be granted WRITE, was denied}. */
    private Violation toViolation() {
        return new Violation(namespace, "", principal, "granted " + right, DENIED);
    }
}
