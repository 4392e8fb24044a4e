package dev.confab.released;

import static dev.confab.testing.TestAuthority.VOTER;

import dev.confab.Access;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.QuotaUse;
import dev.confab.access.Credential;
import dev.confab.access.Quota;
import dev.confab.access.Quota.Resource;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.history.HistoryRange;
import dev.confab.model.Limit;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Step;
import dev.confab.testing.TestIssuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the files of a pod that closed in order. It has quotas, exact reads, emptied namespaces, a user's name, an aborted rollout, and
 * an open one from a plan with steps by label. Uses released API alone. See {@code released/README.md}.
 */
public final class ReleasedTenants {

    public static final String WEB = "prod/acme/web";
    public static final String SEARCH = "prod/acme/search";

    static final String GLOBEX = "prod/globex";

    /** So many namespaces were emptied, that they would fill the limit if they counted. */
    private static final int NAMESPACES_MAX = 40;

    private ReleasedTenants() {}

    /**
     * Takes a directory and the jar of the command line. Writes {@code data}, {@code backups}, {@code aborted.json}, {@code revert.json},
     * {@code token.txt} and {@code expected.txt} into the directory.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path home = Path.of(arguments[0]);
        ConfabOptions.Builder pod = pod(home.resolve("data"), Files.createDirectories(home.resolve("backups")), 1);
        TestIssuer issuer = new TestIssuer(Files.createTempDirectory("issuer"));
        try (Confab confab = ReleasedAccess.start(pod.tokens(issuer.options().nameClaim("email")))) {
            fill(confab);
            admitTenants(confab.access());
            abortRollout(confab);
            plan(confab, arguments[1], WEB, "timeout: 300ms", home.resolve("planned.json"));
            String steps = "--steps=region=eu,region=us";
            ReleasedAccess.run(confab, arguments[1], "apply", home + "/planned.json", steps, "--paused");
            Files.delete(home.resolve("planned.json"));
            ReleasedData.takeSnapshot(confab, home.resolve("data"));

            Credential ann = Credential.jwt(issuer.token("ann", "acme-ops"));
            confab.as(ann).map(WEB).put("banner", "after the voter's snapshot").join();
            plan(confab, arguments[1], SEARCH, "size: 99", home.resolve("aborted.json"));
            plan(confab, arguments[1], WEB, "timeout: 500ms\nbanner: reverted", home.resolve("revert.json"));
            Files.writeString(home.resolve("token.txt"), confab.token().toString());
            Files.writeString(home.resolve("expected.txt"), describe(confab));
        }
    }

    /** The options of a voter without backups, which goes on from the ledger in that data directory. */
    public static ConfabOptions.Builder voter(Path directory) {
        return ReleasedAccess.node("config-1", VOTER).dataDirectory(directory);
    }

    /** The options of a pod whose discovery lists only itself. */
    static ConfabOptions.Builder pod(Path directory, Path backups, int founders) {
        String address = FreePorts.address();
        return voter(directory)
                .listen(address)
                .discovery(() -> List.of(Address.parse(address)))
                .founders(founders)
                .backups(backups);
    }

    private static void fill(Confab confab) {
        confab.changeLimit(Limit.NAMESPACES, NAMESPACES_MAX).join();
        confab.transaction()
                .put("prod", "shared", "1")
                .put(WEB, "timeout", "500ms")
                .put(SEARCH, "size", "10")
                .put(GLOBEX + "/a", "key", "1")
                .commit()
                .join();
        for (int i = 0; i < NAMESPACES_MAX; i++) {
            ConfigMap review = confab.map((i < 3 ? "prod/acme/review-" : "staging/review-") + i);
            review.put("key", "value").join();
            review.remove("key").join();
        }
    }

    private static void admitTenants(Access access) {
        access.quota("prod/acme", Quota.standard()).join();
        access.quota(WEB, Quota.standard().with(Resource.BYTES, 20_000)).join();
        access.quota(GLOBEX, Quota.standard().with(Resource.NAMESPACES, 1)).join();
        access.quota("prod/gone", Quota.standard()).join();
        access.removeQuota("prod/gone").join();
        access.grant("group:acme-ops", "prod/acme", Right.ADMIN).join();
        access.grant("cert:" + ReleasedAccess.TENANT, "prod/acme", Right.READ).join();
        access.grantExactRead("group:acme-ops", "prod").join();
        access.grantExactRead("user:gone", "prod").join();
        access.revoke("user:gone", "prod").join();
        access.enforce().join();
    }

    private static void abortRollout(Confab confab) {
        String id = confab.rollout()
                .put(SEARCH, "size", "99")
                .to(Audience.requests())
                .steps(Step.percent(10))
                .paused()
                .start()
                .join();
        confab.rollout(id).abort("too large").join();
    }

    /** Saves the plan that gives the namespace the values of that YAML text. */
    private static void plan(Confab confab, String jar, String namespace, String yaml, Path out)
            throws IOException, InterruptedException {
        Path config = Files.createTempDirectory("config");
        Files.createDirectories(config.resolve("prod/acme"));
        Files.writeString(config.resolve(namespace + ".yml"), yaml + "\n");
        ReleasedAccess.run(confab, jar, "plan", config.toString(), "--in", namespace, "--out", out.toString());
    }

    static String describe(Confab confab) {
        List<String> lines = new ArrayList<>();
        lines.add("rules " + confab.status().rules());
        confab.access()
                .exactReads()
                .forEach(read -> lines.add("exact read " + read.principal() + " " + read.namespace()));
        confab.access().quotas().forEach(use -> lines.add(describe(use)));
        for (String namespace : confab.namespaces()) {
            lines.add(namespace + " " + confab.map(namespace).toMap());
        }
        confab.map(WEB)
                .history(HistoryRange.last(100))
                .commits()
                .forEach(commit -> lines.add("commit " + commit.revision() + " by " + commit.author()));
        for (RolloutStatus rollout : confab.rollouts()) {
            lines.add("rollout " + rollout.id() + " " + rollout.phase() + " " + rollout.steps());
        }
        return String.join("\n", lines) + "\n";
    }

    private static String describe(QuotaUse use) {
        StringBuilder text = new StringBuilder("quota " + use.prefix());
        for (Resource resource : Resource.values()) {
            text.append(" " + resource + "=" + use.used(resource) + "/"
                    + use.quota().max(resource));
        }
        return text.toString();
    }
}
