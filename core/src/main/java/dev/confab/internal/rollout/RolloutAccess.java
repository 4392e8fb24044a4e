package dev.confab.internal.rollout;

import dev.confab.access.AccessMode;
import dev.confab.access.Right;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.text.Escapes;
import dev.confab.rollout.Audience;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Which certificates may take part in one rollout: while grants are enforced, those with READ on one of its namespaces. Immutable. */
final class RolloutAccess {

    static final RolloutAccess OFF = new RolloutAccess(State.EMPTY, List.of(), certificate -> Caller.ANONYMOUS);

    private final Grants grants;
    private final AccessMode mode;
    private final List<String> namespaces;
    private final Function<String, Caller> callers;

    /** The function says who has the certificate of a name. */
    RolloutAccess(State state, Collection<String> namespaces, Function<String, Caller> callers) {
        this.grants = Grants.of(state);
        this.mode = namespaces.isEmpty() ? AccessMode.OFF : grants.mode(); // a preview may change nothing
        this.namespaces = List.copyOf(namespaces);
        this.callers = callers;
    }

    boolean isEnforced() {
        return mode == AccessMode.ENFORCING;
    }

    /** Whether a node with that certificate takes part. Null stands for a node that has not proven one yet. */
    boolean permits(@Nullable String certificate) {
        return !isEnforced() || (certificate != null && !lacksRead(certificate));
    }

    /** Whether that certificate is left out, or would be if the observed grants were enforced. */
    boolean lacksRead(String certificate) {
        if (mode == AccessMode.OFF) {
            return false;
        }
        Caller caller = callers.apply(certificate);
        return namespaces.stream().noneMatch(namespace -> grants.allows(caller, namespace, Right.READ));
    }

    /** For instance {@code READ on prod/acme}. */
    String right() {
        return Right.READ + " on " + (namespaces.size() == 1 ? "" : "one of ") + Wording.list(namespaces);
    }

    /** Says that the whole audience is left out; it has those certificates. */
    String nobodyHasRead(Audience audience, Collection<String> certificates) {
        return (audience.isForRequests() ? "no node" : "none of the " + audience) + " has READ; "
                + advice(certificates);
    }

    /** For instance {@code grant READ on prod/acme to cert:orders}. */
    String advice(Collection<String> certificates) {
        List<String> principals = certificates.stream()
                .map(name -> name.isEmpty()
                        ? "a certificate that has a name"
                        : Escapes.line(callers.apply(name).principal()))
                .distinct()
                .sorted()
                .toList();
        return "grant " + right() + " to " + Wording.list(principals);
    }
}
