package dev.confab.access;

/**
 * The right to read one namespace, but none below it: for a layer that tenants share. It counts for a rollout only if the caller may read all of that
 * rollout's namespaces. It is no {@link Grant}, which a program of an earlier release would copy with the full reach. Immutable.
 */
public record ExactRead(String principal, String namespace) {

    @Override
    public String toString() {
        return "READ on exactly " + namespace + " for " + principal;
    }
}
