package dev.confab.internal.state.access;

import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The grants and the mode of one state, and the commands that change them. A view: making one costs nothing. Before {@link Rules#GRANTS}
 * there are none, whatever the state holds. Immutable.
 */
public final class Grants {

    /** The only key of {@link SystemNamespaces#ACCESS_MODE}; absent for {@link AccessMode#OFF}. */
    private static final String MODE = "mode";

    private final State state;

    private Grants(State state) {
        this.state = state;
    }

    public static Grants of(State state) {
        return new Grants(state.settings().version() >= Rules.GRANTS ? state : State.EMPTY);
    }

    /** Returns the command that gives the grant, in place of the principal's present one for that namespace. */
    public static Command grant(Grant grant) {
        String principal = GrantNames.requirePrincipal(grant.principal());
        return update(new Operation.Put(
                placeOf(grant.namespace()), principal, grant.right().name()));
    }

    /** Returns the command that removes the principal's grant for exactly that namespace. */
    public static Command revoke(String principal, String namespace) {
        return update(new Operation.Remove(placeOf(namespace), GrantNames.requirePrincipal(principal)));
    }

    public static Command setMode(AccessMode mode) {
        return update(
                mode == AccessMode.OFF
                        ? new Operation.Remove(SystemNamespaces.ACCESS_MODE, MODE)
                        : new Operation.Put(SystemNamespaces.ACCESS_MODE, MODE, mode.name()));
    }

    /** Whether a grant for {@code granted} covers that namespace. */
    public static boolean covers(String granted, String namespace) {
        return scopesOf(namespace).contains(granted);
    }

    /** Whether that reserved namespace holds grants or the mode. */
    public static boolean isStoredIn(String namespace) {
        return SystemNamespaces.isAccess(namespace) || namespace.equals(SystemNamespaces.ACCESS_MODE);
    }

    /** Returns what is wrong with a put of a grant or the mode; null if {@link #grant} or {@link #setMode} could have made it. */
    static @Nullable String problemOf(Operation.Put put) {
        try {
            Command made = SystemNamespaces.isAccess(put.namespace())
                    ? grant(new Grant(put.key(), SystemNamespaces.subject(put.namespace()), Right.valueOf(put.value())))
                    : setMode(AccessMode.valueOf(put.value()));
            return made.equals(update(put)) ? null : "it is no mode";
        } catch (IllegalArgumentException e) {
            return "its principal, namespace or value is malformed"; // no message of the JDK: voters must answer alike
        }
    }

    public AccessMode mode() {
        String mode = state.namespace(SystemNamespaces.ACCESS_MODE).value(MODE);
        return mode == null ? AccessMode.OFF : AccessMode.valueOf(mode);
    }

    /** Returns all grants, sorted by namespace and principal. Goes through the names of all namespaces. */
    public List<Grant> all() {
        return grantsFor(state.namespaceNames().stream()
                .filter(SystemNamespaces::isAccess)
                .map(SystemNamespaces::subject)
                .toList());
    }

    /** Returns the grants that cover the namespace, the widest first. */
    public List<Grant> covering(String namespace) {
        return grantsFor(scopesOf(namespace));
    }

    /** Returns the grant with the highest right that one of the principals has in the namespace; of equal ones, the widest. */
    public Optional<Grant> best(Collection<String> principals, String namespace) {
        List<Grant> found = new ArrayList<>();
        for (String scope : scopesOf(namespace)) {
            Namespace granted = state.namespace(SystemNamespaces.access(scope));
            for (String principal : principals) {
                String right = granted.value(principal);
                if (right != null) {
                    found.add(new Grant(principal, scope, Right.valueOf(right)));
                }
            }
        }
        return found.stream().max(Comparator.comparing(Grant::right));
    }

    /** Whether the caller has that right by its role or by a grant, whatever the mode. */
    public boolean allows(Caller caller, String namespace, Right right) {
        return caller.role() == Caller.Role.VOTER
                || caller.role() == Caller.Role.LEADER
                || best(caller.principals(), namespace)
                        .filter(grant -> grant.right().includes(right))
                        .isPresent();
    }

    /** Returns the principals that have a grant. Goes through all namespaces. */
    public Set<String> principals() {
        Set<String> granted = new HashSet<>();
        state.forEachNamespace((name, namespace) -> {
            if (SystemNamespaces.isAccess(name)) {
                namespace.forEach((principal, right) -> granted.add(principal));
            }
        });
        return granted;
    }

    private List<Grant> grantsFor(List<String> scopes) {
        List<Grant> grants = new ArrayList<>();
        for (String scope : scopes) {
            state.namespace(SystemNamespaces.access(scope))
                    .toMap()
                    .forEach((principal, right) -> grants.add(new Grant(principal, scope, Right.valueOf(right))));
        }
        return List.copyOf(grants);
    }

    /** For {@code prod/acme}: everything, {@code prod} and {@code prod/acme}. */
    private static List<String> scopesOf(String namespace) {
        List<String> scopes = new ArrayList<>(List.of(Grant.EVERYTHING));
        if (!namespace.startsWith(Grant.EVERYTHING)) {
            for (int slash = namespace.indexOf('/');
                    slash >= 0 && scopes.size() <= GrantNames.SEGMENTS_MAX;
                    slash = namespace.indexOf('/', slash + 1)) {
                scopes.add(namespace.substring(0, slash));
            }
            scopes.add(namespace);
        }
        return scopes;
    }

    private static String placeOf(String namespace) {
        return SystemNamespaces.access(GrantNames.requireNamespace(namespace));
    }

    private static Command update(Operation operation) {
        return new Command.Update(List.of(), List.of(operation), true);
    }
}
