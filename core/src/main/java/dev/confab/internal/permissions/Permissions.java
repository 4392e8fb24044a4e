package dev.confab.internal.permissions;

import dev.confab.access.AccessMode;
import dev.confab.access.Denial;
import dev.confab.access.Grant;
import dev.confab.access.Permission;
import dev.confab.internal.gossip.transport.VoterNames;
import dev.confab.internal.gossip.transport.tls.CertificateNames;
import dev.confab.internal.local.PendingFutures;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.GrantNames;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.token.TokenVerifier;
import dev.confab.internal.voters.NodeContext;
import dev.confab.internal.voters.VoterLifecycle;
import dev.confab.internal.write.BearerToken;
import dev.confab.internal.write.Writer;
import dev.confab.model.RulesUpgradeRequiredException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A node's part in permissions. Each question first finds the leader and catches up, within the deadline. Thread-safe. */
public final class Permissions {

    private static final String CERTIFICATE = "cert:";

    private final NodeContext context;
    private final VoterLifecycle voting;
    private final Writer writer;
    private final TokenVerifier verifier;
    private final LeaderQuestions leader;
    private final PendingFutures pending = new PendingFutures();

    public Permissions(NodeContext context, VoterLifecycle voting, Writer writer, TokenVerifier verifier) {
        this.context = context;
        this.voting = voting;
        this.writer = writer;
        this.verifier = verifier;
        this.leader = new LeaderQuestions(context, voting, verifier.description());
    }

    /** The grants as this node has them. */
    public Grants grants() {
        return Grants.of(context.replica().state());
    }

    /** The certificates that may vote, as this node was told. */
    public VoterNames voters() {
        return context.transport().voters();
    }

    public TokenVerifier verifier() {
        return verifier;
    }

    /** Who this node is without a token. */
    public Caller self() {
        return context.callers().ofCertificate(context.callers().ownCertificate());
    }

    /** Returns the principal as the leader proves it: a certificate's host name is in lower case. */
    public static String normalized(String principal) {
        return GrantNames.requirePrincipal(principal).startsWith(CERTIFICATE)
                ? CERTIFICATE + CertificateNames.normalized(principal.substring(CERTIFICATE.length()))
                : principal;
    }

    /** Throws an {@link IllegalArgumentException} if no grant could name the principal or the namespace. */
    public Permission explain(String name, String namespace) {
        String principal = normalized(name);
        int colon = principal.indexOf(':');
        String kind = principal.substring(0, colon + 1);
        String groupKind = kind.replaceFirst("^user", "group");
        Grants grants = grants();
        List<Grant> covering = grants.covering(GrantNames.requireNamespace(namespace));
        return new Permission(
                principal,
                namespace,
                grants.mode(),
                kind.equals(CERTIFICATE) && voters().includes(principal.substring(colon + 1)),
                covering.stream()
                        .filter(grant -> grant.principal().equals(principal))
                        .toList(),
                covering.stream()
                        .filter(grant ->
                                !groupKind.equals(kind) && grant.principal().startsWith(groupKind))
                        .toList());
    }

    public CompletableFuture<List<String>> principals(BearerToken token, Duration deadline) {
        return afterSync(deadline, () -> leader.principals(token));
    }

    public CompletableFuture<List<Denial>> denials(Duration deadline) {
        return afterSync(deadline, leader::denials);
    }

    /** Returns a future that fails with an {@link IllegalStateException} unless all voters answer and have the same options. */
    public CompletableFuture<Void> requireSameVoterOptions(Duration deadline) {
        return afterSync(deadline, leader::objectionsToEnforcing).thenAccept(objections -> {
            if (!objections.isEmpty()) {
                throw new IllegalStateException("the mode stays as it is: " + String.join("; ", objections)
                        + ". Correct or start them, or take their votes, and try again");
            }
        });
    }

    /** Makes the call if the cluster's rules have grants; asks the leader only if they have none as far as this node knows. */
    public <T> CompletableFuture<T> requireGrantRules(Duration deadline, Supplier<CompletableFuture<T>> call) {
        return rules() >= Rules.GRANTS ? call.get() : afterSync(deadline, call);
    }

    private <T> CompletableFuture<T> afterSync(Duration deadline, Supplier<CompletableFuture<T>> call) {
        return pending.of(writer.write(context.options().node().name(), "", new Command.Sync(), deadline)
                .thenCompose(synced -> rules() >= Rules.GRANTS
                        ? call.get()
                        : CompletableFuture.failedFuture(new RulesUpgradeRequiredException(Rules.GRANTS, rules()))));
    }

    private int rules() {
        return context.replica().state().settings().version();
    }

    /** What is wrong with this node's options or the keys of an issuer. {@code enforce()} compares the options, but a restart can lose them. */
    public Optional<String> problem() {
        if (grants().mode() != AccessMode.ENFORCING) {
            return verifier.problem();
        } else if (!voters().isSet()) {
            return Optional.of(
                    "the cluster enforces grants, but this node believes every member, so any of them can forge changes for it"
                            + (voting.isVoting()
                                    ? ", and while it leads it denies voters' certificates and tokens"
                                    : "")
                            + "; start it with Tls.voters(...) (--tls-voters)");
        } else if (voting.isVoting() && context.options().tokenIssuers().isEmpty() && hasGrantsForTokens()) {
            return Optional.of(
                    "users or groups have grants, but this voter accepts no tokens, so they cannot write while it leads;"
                            + " start it with tokens(...), or revoke those grants");
        }
        return verifier.problem();
    }

    private boolean hasGrantsForTokens() {
        return grants().all().stream().anyMatch(grant -> !grant.principal().startsWith("cert:"));
    }

    /** Fails what is still awaited. Idempotent. */
    public void close() {
        pending.close();
    }
}
