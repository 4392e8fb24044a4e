package dev.confab.access;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a principal may do in a namespace, and why. Immutable.
 *
 * @param isVoter whether it is a voter's certificate, which administers everything
 * @param grants its own grants that cover the namespace, the widest first
 * @param groupGrants for a user, the grants of its issuer's groups that cover the namespace; only a token says which of them count
 */
public record Permission(
        String principal,
        String namespace,
        AccessMode mode,
        boolean isVoter,
        List<Grant> grants,
        List<Grant> groupGrants) {

    public Permission {
        grants = List.copyOf(grants);
        groupGrants = List.copyOf(groupGrants);
    }

    /** The highest right that it has without groups, whatever the mode; empty if it has none. */
    public Optional<Right> right() {
        return isVoter
                ? Optional.of(Right.ADMIN)
                : grants.stream().map(Grant::right).max(Comparator.naturalOrder());
    }

    /** For people, in several lines. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(
                principal + " has " + right().map(Right::name).orElse("no right of its own") + " on " + namespace);
        if (isVoter) {
            text.append("\n  it is a voter's certificate");
        }
        grants.forEach(grant -> text.append("\n  by ").append(grant));
        groupGrants.forEach(
                grant -> text.append("\n  if its token names the group: ").append(grant));
        if (mode != AccessMode.ENFORCING) {
            text.append("\n  grants are not enforced: every member may change everything but grants");
        }
        return text.toString();
    }
}
