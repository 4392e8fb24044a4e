package dev.confab.internal.api;

import dev.confab.internal.api.message.BrowseMessages.ActivityView;
import dev.confab.internal.http.Response;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Token;
import dev.confab.runtime.Connection;
import org.jspecify.annotations.Nullable;

/** Waits until anything has changed that the caller may read: one wait for a whole page, since browsers allow few connections. */
final class Activity implements Poll {

    private final Call call;
    private final Connection connection;
    private Token known;

    Activity(Call call) {
        this.call = call;
        this.connection = call.node().nodeHealth().connection();
        this.known = call.query().position("after").orElse(Token.NOWHERE);
    }

    /** It names no namespaces, so it is polled once a second, however busy the cluster is. */
    @Override
    public @Nullable Response poll(boolean isLast) {
        boolean isAhead =
                call.isOfThisEpoch(known) && known.revision() >= call.state().revision();
        boolean hasChanged = !isAhead
                && (!call.isOfThisEpoch(known)
                        || call.node()
                                .replica()
                                .after(known.revision(), Long.MAX_VALUE)
                                .map(commits -> commits.stream()
                                        .anyMatch(recent -> recent.commit().touches(this::isVisible)))
                                .orElse(true));
        known = isAhead ? known : call.position();
        return hasChanged || isLast || connection != call.node().nodeHealth().connection()
                ? call.ok(new ActivityView(known.toString(), hasChanged))
                : null;
    }

    /** Rollouts and schedules of all namespaces are stored together, and a grant anywhere may be the caller's. */
    private boolean isVisible(String namespace) {
        String subject = SystemNamespaces.subject(namespace);
        return SystemNamespaces.isReserved(subject)
                || SystemNamespaces.isPermissions(namespace)
                || call.mayRead(subject);
    }
}
