package dev.confab;

import dev.confab.access.AccessMode;
import dev.confab.access.Denial;
import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.access.Permission;
import dev.confab.access.Quota;
import dev.confab.access.Revocation;
import dev.confab.access.Right;
import dev.confab.internal.node.Node;
import dev.confab.internal.permissions.EmailPrincipals;
import dev.confab.internal.permissions.Permissions;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.access.Ongoing;
import dev.confab.internal.state.quota.Census;
import dev.confab.internal.state.quota.Quotas;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.text.Log;
import dev.confab.internal.write.Requester;
import dev.confab.model.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Who may change what in this cluster. It needs TLS with {@linkplain dev.confab.gossip.transport.Tls#voters the voters' certificates
 * named}. A voter's certificate administers everything, so the first grant is made on a voter.
 *
 * <p>Each change is a commit. Its future fails as those of {@link ConfigMap} do, and with a {@link dev.confab.access.PermissionDeniedException}
 * if the caller lacks {@link Right#ADMIN} for it, in every mode. Immutable.
 */
public final class Access {

    private static final Log log = Log.of(Access.class);

    private final WriteContext context;
    private final Node node;
    private final Permissions permissions;
    private final boolean isForced;

    Access(WriteContext context) {
        this(context, context.force().isAll());
    }

    private Access(WriteContext context, boolean isForced) {
        this.isForced = isForced;
        this.context = context;
        this.node = context.node();
        this.permissions = node.permissions();
    }

    /** Returns this, giving that reason with each change. */
    public Access because(String reason) {
        return new Access(context.because(reason), isForced);
    }

    /** Returns this, with an {@link #enforce} that does not check the nodes' authorities, nor whether followers name the voters. */
    public Access force() {
        return new Access(context, true);
    }

    /**
     * Gives the principal that right in the namespace and all below it, in place of its present grant for this namespace. A
     * certificate's host name is stored in lower case.
     *
     * @throws IllegalArgumentException if principal or namespace are not as {@link Grant} describes them
     */
    public CompletableFuture<Outcome> grant(String principal, String namespace, Right right) {
        Command grant = Grants.grant(
                new Grant(Permissions.normalized(principal), namespace, Objects.requireNonNull(right, "right")));
        if (right != Right.ADMIN) {
            permissions.lastAdministrator(principal, namespace).ifPresent(Access::warn);
        }
        warnOfMismatch(principal);
        return context.answer(by -> write(by, grant));
    }

    /** Lets the principal read that namespace, but none below it: see {@link ExactRead}. {@link #revoke} takes it back. */
    public CompletableFuture<Outcome> grantExactRead(String principal, String namespace) {
        Command grant = Grants.grant(new ExactRead(Permissions.normalized(principal), namespace));
        warnOfMismatch(principal);
        return context.answer(by -> write(by, grant));
    }

    /** All exact reads as this node has them. Neither {@link #grants} nor {@link #explain} has them. */
    public List<ExactRead> exactReads() {
        return permissions.grants().exactReads();
    }

    /**
     * Bounds what lies at and below that prefix, for every writer and in every mode. It needs {@link Right#ADMIN} above the prefix.
     * A write beyond it fails with a {@link dev.confab.model.LimitExceededException}. Logs a warning when the quotas together begin to promise more than the cluster has.
     */
    public CompletableFuture<Outcome> quota(String prefix, Quota quota) {
        Command set = Quotas.set(prefix, Objects.requireNonNull(quota, "quota"));
        return node.calls().answer(() -> context.request(by -> write(by, set)), outcome -> {
            permissions.newlyOverbooked().forEach(Access::warn);
            return outcome;
        });
    }

    /** Takes back {@link #quota}. */
    public CompletableFuture<Outcome> removeQuota(String prefix) {
        Command remove = Quotas.set(prefix, null);
        return context.answer(by -> write(by, remove));
    }

    /** All quotas with their use as this node has them, sorted by prefix. */
    public List<QuotaUse> quotas() {
        State state = node.replica().state();
        return state.census().quotas().entrySet().stream()
                .map(each -> new QuotaUse(
                        each.getKey(), each.getValue(), Census.use(state, each.getKey(), permissions.now())))
                .toList();
    }

    private void warnOfMismatch(String principal) {
        EmailPrincipals.warning(principal).ifPresent(Access::warn);
        var unused =
                permissions.mismatch(principal, context.deadline()).thenAccept(found -> found.ifPresent(Access::warn));
    }

    private static void warn(String text) {
        log.warn("{}", text);
    }

    /**
     * Removes the principal's grant for exactly that namespace. No later write is allowed by it.
     *
     * @return a future that also tells what the principal may still do, and what goes on
     * @throws IllegalArgumentException as {@link #grant}
     */
    public CompletableFuture<Revocation> revoke(String principal, String namespace) {
        String normalized = Permissions.normalized(principal);
        Command revoke = Grants.revoke(normalized, namespace);
        permissions.lastAdministrator(normalized, namespace).ifPresent(Access::warn);
        return node.calls()
                .answer(
                        () -> context.request(by -> write(by, revoke)),
                        outcome -> revocation(outcome, normalized, namespace));
    }

    private Revocation revocation(Outcome outcome, String principal, String namespace) {
        Ongoing ongoing = Ongoing.under(node.replica().state(), namespace);
        return new Revocation(
                outcome,
                permissions.grants().all().stream()
                        .filter(grant -> grant.principal().equals(principal))
                        .filter(grant -> Grants.covers(grant.namespace(), namespace)
                                || Grants.covers(namespace, grant.namespace()))
                        .toList(),
                ongoing.pending(),
                ongoing.rollouts().stream().map(RolloutRecord::id).toList());
    }

    /** Allows everything, and counts in {@link #denials} what would be denied. Needs {@link Right#ADMIN} on everything. */
    public CompletableFuture<Outcome> observe() {
        return context.answer(by -> write(by, Grants.setMode(AccessMode.OBSERVING)));
    }

    /**
     * Denies what no grant allows. Needs {@link Right#ADMIN} on everything. The future fails with an {@link IllegalStateException} unless all
     * voters answer and have the same {@code Tls.voters} and {@code tokens}. Without {@link #force}, it also fails if a node's certificate
     * is an authority, a node still trusts the shared certificate, or a follower lacks {@code Tls.voters}.
     */
    public CompletableFuture<Outcome> enforce() {
        Command enforce = Grants.setMode(AccessMode.ENFORCING);
        return context.commitInTurn(
                enforce,
                turn -> permissions
                        .requireSameVoterOptions(context.deadline())
                        .thenCompose(equal -> isForced ? CompletableFuture.completedFuture(null) : requireSafeSetup())
                        .thenCompose(safe -> turn.write(enforce)));
    }

    private CompletableFuture<Void> requireSafeSetup() {
        return node.surveys().setup().thenAccept(setup -> {
            List<String> gaps = setup.waysAroundGrants();
            if (!gaps.isEmpty()) {
                throw new IllegalStateException(
                        "the mode stays as it is, since grants would not hold: "
                                + String.join("; ", gaps)
                                + ". Correct that as in docs/guide/secure.md, or use access().force().enforce(), over HTTP force=true");
            }
        });
    }

    /** Allows everything, as in a new cluster; the grants are kept. Needs {@link Right#ADMIN} on everything. */
    public CompletableFuture<Outcome> turnOff() {
        return context.answer(by -> write(by, Grants.setMode(AccessMode.OFF)));
    }

    /** The mode, as far as this node knows. */
    public AccessMode mode() {
        return permissions.grants().mode();
    }

    /** All grants that this node knows, sorted by namespace and principal. */
    public List<Grant> grants() {
        return permissions.grants().all();
    }

    /**
     * What the principal may do in that namespace, and why, as far as this node knows.
     *
     * @throws IllegalArgumentException as {@link #grant}
     */
    public Permission explain(String principal, String namespace) {
        return permissions.explain(principal, namespace);
    }

    /** Asks the leader what it has denied, or would have, since it started; the latest first. A user's line goes once the user writes with a group that has the right. */
    public CompletableFuture<List<Denial>> denials() {
        return node.calls().answer(() -> permissions.denials(context.deadline()));
    }

    /** Asks the leader who the caller is: the token's user and then all its groups, else the node's certificate. Empty without TLS. */
    public CompletableFuture<List<String>> principals() {
        return context.answer(by -> permissions.principals(by.token(), context.deadline()));
    }

    private CompletableFuture<Outcome> write(Requester by, Command command) {
        return node.write(by, command, context.deadline());
    }

    @Override
    public String toString() {
        return "Access[" + mode() + "]";
    }
}
