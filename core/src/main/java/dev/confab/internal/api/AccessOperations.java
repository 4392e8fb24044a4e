package dev.confab.internal.api;

import dev.confab.Access;
import dev.confab.access.AccessMode;
import dev.confab.access.Denial;
import dev.confab.access.Grant;
import dev.confab.access.Permission;
import dev.confab.access.Revocation;
import dev.confab.access.Right;
import dev.confab.internal.api.message.AccessMessages.AccessView;
import dev.confab.internal.api.message.AccessMessages.DenialList;
import dev.confab.internal.api.message.AccessMessages.DenialView;
import dev.confab.internal.api.message.AccessMessages.PermissionView;
import dev.confab.internal.api.message.AccessMessages.RevocationView;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.state.access.Grants;
import dev.confab.model.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads and changes grants and the mode. Who has which right in a namespace is shown to its administrators, and to those who read everything. */
final class AccessOperations {

    private AccessOperations() {}

    static Record read(Call call) {
        Grants grants = Grants.of(call.state());
        List<String> own = call.caller().principals();
        return new AccessView(
                grants.mode(),
                grants.all().stream()
                        .filter(grant -> own.contains(grant.principal()) || mayInspect(call, grant.namespace()))
                        .toList());
    }

    static Record explain(Call call) {
        String namespace = call.query().require("namespace");
        if (!mayInspect(call, namespace)) {
            throw call.caller().denial(call.state(), Right.ADMIN, namespace).orElseThrow();
        }
        return PermissionView.of(call.confab().access().explain(call.query().require("principal"), namespace));
    }

    static Record grant(Call call) {
        String namespace = call.query().require("namespace");
        Right right = call.query().choice("right", Right.class);
        return Write.byAdministrator(call, namespace)
                .answer(call.author()
                        .access()
                        .grant(call.query().require("principal"), namespace, right)
                        .join());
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
            case ENFORCING -> access.enforce();
        };
        return write.answer(outcome.join());
    }

    static Record denials(Call call) {
        Access access = call.confab().access();
        return new DenialList(access.denials().join().stream()
                .filter(one -> mayInspect(call, one.namespace()))
                .map(one -> new DenialView(
                        one.principal(),
                        one.namespace(),
                        one.right(),
                        one.isEnforced(),
                        one.count(),
                        one.last(),
                        now(access, one)))
                .toList());
    }

    private static DenialView.Now now(Access access, Denial denial) {
        try {
            Permission now = access.explain(denial.principal(), denial.namespace());
            if (now.right().filter(right -> right.includes(denial.right())).isPresent()) {
                return DenialView.Now.GRANTED;
            }
            return now.groupGrants().stream().anyMatch(grant -> grant.right().includes(denial.right()))
                    ? DenialView.Now.GROUP_GRANTED
                    : DenialView.Now.MISSING;
        } catch (IllegalArgumentException e) {
            return DenialView.Now.IMPOSSIBLE;
        }
    }

    private static boolean mayInspect(Call call, String namespace) {
        return call.mayRead(Grant.EVERYTHING)
                || call.caller().denial(call.state(), Right.ADMIN, namespace).isEmpty();
    }
}
