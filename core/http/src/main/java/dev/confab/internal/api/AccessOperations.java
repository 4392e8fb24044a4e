package dev.confab.internal.api;

import dev.confab.Access;
import dev.confab.access.AccessMode;
import dev.confab.access.Denial;
import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.access.Permission;
import dev.confab.access.Revocation;
import dev.confab.access.Right;
import dev.confab.internal.api.message.AccessMessages.AccessView;
import dev.confab.internal.api.message.AccessMessages.DenialList;
import dev.confab.internal.api.message.AccessMessages.DenialView;
import dev.confab.internal.api.message.AccessMessages.GrantAdvice;
import dev.confab.internal.api.message.AccessMessages.HolderView;
import dev.confab.internal.api.message.AccessMessages.PermissionView;
import dev.confab.internal.api.message.AccessMessages.RevocationView;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.permissions.EmailPrincipals;
import dev.confab.internal.permissions.Permissions;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.ClientTokens;
import dev.confab.internal.state.access.Grants;
import dev.confab.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reads and changes grants and the mode. Who has which right in a namespace is shown to its administrators, and to those who read everything. */
final class AccessOperations {

    private AccessOperations() {}

    static Record read(Call call) {
        Optional<String> asked = call.query().find("principal").map(Permissions::normalized);
        Grants grants = Grants.of(call.state());
        List<String> own = call.caller().principals();
        Map<Boolean, List<Grant>> granted = grants.all().stream()
                .filter(grant -> asked.map(grant.principal()::equals).orElse(true))
                .collect(Collectors.partitioningBy(
                        grant -> own.contains(grant.principal()) || mayInspect(call, grant.namespace())));
        Map<Boolean, List<ExactRead>> reads = grants.exactReads().stream()
                .filter(read -> asked.map(read.principal()::equals).orElse(true))
                .collect(Collectors.partitioningBy(
                        read -> own.contains(read.principal()) || mayInspect(call, read.namespace())));
        boolean hasOthers = !granted.getOrDefault(false, List.of()).isEmpty()
                || !reads.getOrDefault(false, List.of()).isEmpty();
        return new AccessView(
                grants.mode(),
                granted.getOrDefault(true, List.of()),
                reads.getOrDefault(true, List.of()),
                asked.map(principal -> holder(call, principal, hasOthers)));
    }

    /** An administrator who offboards somebody must learn that grants are left, but not which. */
    private static HolderView holder(Call call, String principal, boolean hasOtherGrants) {
        if (!mayInspect(call, Grant.EVERYTHING)
                && !call.caller().principals().contains(principal)
                && call.caller().grants(call.state()).stream().noneMatch(grant -> grant.right() == Right.ADMIN)) {
            throw call.caller()
                    .denial(call.state(), Right.ADMIN, Grant.EVERYTHING)
                    .orElseThrow();
        }
        return new HolderView(
                principal,
                call.confab().access().explain(principal, Grant.EVERYTHING).isVoter(),
                hasOtherGrants);
    }

    static Record explain(Call call) {
        return PermissionView.of(call.confab().access().explain(call.query().require("principal"), inspected(call)));
    }

    static Record advise(Call call) {
        String namespace = inspected(call);
        String principal = Permissions.normalized(call.query().require("principal"));
        Permissions permissions = call.node().permissions();
        return new GrantAdvice(
                ClientTokens.isUser(principal)
                        ? Optional.of(
                                principal + " is one client token, for which further grants do not count; grant to "
                                        + ClientTokens.group("NAMESPACE"))
                        : permissions
                                .mismatch(principal, call.timeout())
                                .join()
                                .or(() -> EmailPrincipals.warning(principal)),
                permissions.lastAdministrator(principal, namespace),
                call.state().census().quotas().keySet().stream()
                        .filter(prefix -> prefix.startsWith(namespace + "/"))
                        .toList());
    }

    private static String inspected(Call call) {
        String namespace = call.query().require("namespace");
        if (!mayInspect(call, namespace)) {
            throw call.caller().denial(call.state(), Right.ADMIN, namespace).orElseThrow();
        }
        return namespace;
    }

    static Record grant(Call call) {
        String namespace = call.query().require("namespace");
        Right right = call.query().choice("right", Right.class);
        String principal = call.query().require("principal");
        boolean isExact = call.query().is("exact");
        if (isExact && right != Right.READ) {
            throw new IllegalArgumentException("only READ can be exact, was " + right);
        }
        Write write = Write.byAdministrator(call, namespace);
        Access access = call.author().access();
        WriteView answer = write.answer(ClientTokenOperations.grantEvictingExpired(
                call,
                namespace,
                () -> isExact
                        ? access.grantExactRead(principal, namespace)
                        : access.grant(principal, namespace, right)));
        return EmailPrincipals.warning(principal).map(answer::withWarning).orElse(answer);
    }

    static Record revoke(Call call) {
        String principal = call.query().require("principal");
        String namespace = call.query().require("namespace");
        Write write = Write.byAdministrator(call, namespace);
        Access access = call.author().access();
        Revocation revocation = access.revoke(principal, namespace).join();
        List<PendingView> pending = revocation.pending().stream()
                .filter(one -> one.namespaces().stream().allMatch(call::mayRead))
                .map(one -> PendingOperations.view(call, one))
                .toList();
        return new RevocationView(
                write.answer(revocation.outcome()),
                revocation.remaining(),
                pending,
                revocation.rollouts(),
                PermissionView.of(access.explain(principal, namespace)));
    }

    static Record setMode(Call call) {
        Write write = Write.byAdministrator(call, Grant.EVERYTHING);
        Access access = call.author().access();
        CompletableFuture<Outcome> outcome = switch (call.query().choice("mode", AccessMode.class)) {
            case OFF -> access.turnOff();
            case OBSERVING -> access.observe();
            case ENFORCING -> (call.query().is("force") ? access.force() : access).enforce();
        };
        return write.answer(outcome.join());
    }

    static Record denials(Call call) {
        return new DenialList(call.node().permissions().denials(call.time().forStep()).join().stream()
                .filter(one -> mayInspect(call, one.namespace()))
                .map(one -> new DenialView(
                        one.principal(),
                        one.namespace(),
                        one.right(),
                        one.isEnforced(),
                        one.count(),
                        one.last(),
                        now(call, one)))
                .toList());
    }

    private static DenialView.Now now(Call call, Denial denial) {
        try {
            Permission now = call.confab().access().explain(denial.principal(), denial.namespace());
            if (now.right().filter(right -> right.includes(denial.right())).isPresent()
                    || (denial.right() == Right.READ
                            && Grants.of(call.state())
                                    .mayRead(Caller.ofToken(denial.principal(), List.of()), denial.namespace()))) {
                return DenialView.Now.GRANTED;
            }
            return now.groupGrants().stream().anyMatch(grant -> grant.right().includes(denial.right()))
                    ? DenialView.Now.GROUP_GRANTED
                    : DenialView.Now.MISSING;
        } catch (IllegalArgumentException e) {
            return DenialView.Now.IMPOSSIBLE;
        }
    }

    static boolean mayInspect(Call call, String namespace) {
        return call.mayRead(Grant.EVERYTHING)
                || call.caller().denial(call.state(), Right.ADMIN, namespace).isEmpty();
    }
}
