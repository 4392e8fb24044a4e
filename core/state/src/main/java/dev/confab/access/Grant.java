package dev.confab.access;

/**
 * Gives a principal a right in a namespace and all below it. Immutable.
 *
 * @param principal {@code cert:<name>}, {@code user:<subject>} or {@code group:<name>}; for a named issuer {@code user@<issuer>:<subject>} or
 *     {@code group@<issuer>:<name>}
 * @param namespace covers whole segments, so {@code prod/acme} does not cover {@code prod/acme2}; or {@link #EVERYTHING}
 * @param right includes the rights before it
 */
public record Grant(String principal, String namespace, Right right) {

    /** In place of a namespace: all of them, and the cluster itself. */
    public static final String EVERYTHING = "*";

    @Override
    public String toString() {
        return right + " on " + namespace + " for " + principal;
    }
}
