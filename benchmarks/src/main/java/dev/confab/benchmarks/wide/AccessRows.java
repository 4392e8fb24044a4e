package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.APP;
import static dev.confab.benchmarks.wide.Site.BIG;

import com.nimbusds.jose.JOSEException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Approvals and client tokens, with enforced grants. */
final class AccessRows {

    private AccessRows() {}

    static void addTo(Catalog<SecuredSite> rows) {

        rows.same("access, a proposal and its approval", s -> approval(s, APP));
        rows.same("access, a proposal and its approval, large namespace", s -> approval(s, BIG));
        rows.same("access, http put by a user", s -> {
            Api root = s.user("root");
            return () -> root.put("keys/" + APP + "/k", s.site().next());
        });
        rows.same(
                "access, client list of one team",
                s -> () -> Site.expect("prod/team2/app9", s.asRoot("client list prod/team2")));
        rows.growing("access, client list of all", s -> () -> Site.expect("prod/team2/app9", s.asRoot("client list")));
        rows.same(
                "access, client add",
                s -> () -> s.asRoot("client add prod/new/app" + s.site().next()));
        // These look for the name in the history of grants.
        for (String line : List.of("access revoke user:nobody prod", "tenant remove prod/nobody --yes")) {
            rows.growing(
                    "access, a mistyped " + line, s -> () -> Site.expectFailure("exit code 1", () -> s.asRoot(line)));
        }
    }

    private static Callable<?> approval(SecuredSite s, String namespace) throws JOSEException {
        Api proposer = s.user("proposer");
        Api approver = s.user("approver");
        return () -> {
            String value = s.site().next();
            String id = String.format(Locale.ROOT, "%016x", Long.parseLong(value));
            long revision = proposer.put(
                    "keys/" + SecuredSite.PROPOSALS + "/" + namespace + "/proposal-" + id + "-secret?expiresAfter=1h",
                    "{'format':1,'namespaces':{'" + namespace + "':{'values':{'approved':'" + value
                            + "'}}},'timing':{}}");
            approver.send("POST", "approvals/" + namespace + "?id=" + id + "&revision=" + revision, "");
            return Site.expect(value, s.site().node().map(namespace).get("approved", ""));
        };
    }
}
