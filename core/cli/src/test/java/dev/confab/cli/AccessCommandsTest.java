package dev.confab.cli;

import static dev.confab.testing.TestAuthority.VOTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Access;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.history.HistoryRange;
import dev.confab.rollout.Step;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestIssuer;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tokens and grants, against one voter that enforces. Members of the group {@code ops} administer everything. */
final class AccessCommandsTest {

    private static final String CLI = "cli.acme.example";

    /** The commands that send no write: all others must be in {@link #shouldCarryTheTokenInEveryCommandThatWrites}. */
    private static final String READING =
            "help,get,explain,find,notify,list,list get,flag,export,migrate,plan,history,diff,rollout,rollout show,schema,pending,"
                    + "watch,status,backup,backups,backups init,backups move,restore,recover,init,issue,node,agent,access,access explain,access denials,access whoami,seal,sealing,sealing id,client,client list,tenant,quota,limits";

    @TempDir
    static Path home;

    private static TestCluster cluster;
    private static TestIssuer issuer;
    private static Confab voter;
    private static Access access;

    @BeforeAll
    static void start() {
        issuer = new TestIssuer(home);
        cluster = TestCluster.of(home, 1)
                .tuned(options ->
                        options.tls(TestAuthority.tls(VOTER).voters(VOTER)).tokens(issuer.options()))
                .startAll();
        voter = cluster.node(0);
        access = voter.access();
        access.grant("group:ops", Grant.EVERYTHING, Right.ADMIN).join();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void enforce() {
        access.enforce().join();
    }

    @Test
    @Tag("system")
    void shouldCarryTheTokenInEveryCommandThatWrites() throws IOException {
        // given a certificate that may do everything, and a token that may do nothing
        Map<String, String> nobody = with(certificate(VOTER), "CONFAB_TOKEN", issuer.token("nobody"));
        long first = voter.map("all").put("a", "1").join().revision();
        voter.map("all").put("b", "1", Duration.ofHours(1)).join();
        voter.map("all").put("hosts[0]", "a").join();
        String rollout = voter.rollout()
                .put("all", "c", "1")
                .steps(Step.parse("1"), Step.parse("2"))
                .paused()
                .start()
                .join();
        Files.writeString(home.resolve("a.properties"), "a=2");
        Files.writeString(home.resolve("a.schema"), "a: type=integer");
        run(admin(), "schema set all ~/a.schema");
        Files.writeString(home.resolve("b.schema"), "b: type=integer");
        Map<String, String> writing = new HashMap<>(Map.of(
                "put", "all a 2",
                "remove", "all a",
                "import", "all ~/a.properties",
                "rollback", "all --yes --to " + first,
                "label", "all v1",
                "pending cancel", "all:b",
                "schema set", "all ~/b.schema",
                "schema remove", "all a",
                "rollout start", "all d=1 --steps 1",
                "upgrade-rules", "--json"));
        Stream.of("pause", "resume", "advance", "promote", "abort")
                .forEach(control -> writing.put("rollout " + control, rollout));
        Stream.of("promote", "demote", "transfer-leadership").forEach(name -> writing.put(name, "node-0"));
        Stream.of("observe", "enforce", "off").forEach(mode -> writing.put("access " + mode, "--json"));
        writing.putAll(Map.of("access grant", "user:nobody all WRITE", "access revoke", "group:ops --everything"));
        TestSealKey.generate().writePublic(home.resolve("a.pub"));
        voter.map("all").put("flags.pay", "false; true").join();
        voter.map("all/sealed").put("a", "1").join();
        voter.sealing("all/sealed").to(TestSealKey.generate().publicKey()).join();
        writing.putAll(Map.of("sealing set", "all/sealed ~/a.pub --yes", "sealing reseal", "all/sealed --yes"));

        Files.writeString(Files.createDirectories(home.resolve("config")).resolve("all.properties"), "a=2");
        run(admin(), "plan ~/config --out ~/plan.json");
        writing.put("apply", "~/plan.json");
        writing.put("flag set", "all new-login true");
        writing.putAll(Map.of("flag off", "all pay", "flag on", "all pay"));
        writing.putAll(Map.of("tenant add", "all/acme --admin user:a --yes", "limits set", "namespaces 20000"));
        writing.putAll(Map.of("client add", "all/acme", "client remove", "all/acme 0123456789ab"));
        run(admin(), "tenant add all/leaving --yes");
        writing.put("tenant remove", "all/leaving --yes");
        writing.putAll(Map.of("quota set", "all/acme", "quota remove", "all/acme"));
        writing.putAll(
                Map.of("list put", "all hosts b", "list remove", "all hosts --yes", "list renumber", "all hosts"));

        // then
        Console console = Console.ofProcess();
        assertThat(commands(CommandTree.of(new ConfabCommand(console, Map.of()), console, List.of())))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(writing.keySet().stream(), Stream.of(READING.split(",", -1)))
                                .toList());
        // With the newest rules there is nothing to deny, so only a bad token shows that it is used.
        String upgrade = "upgrade-rules " + writing.remove("upgrade-rules");
        assertThat(run(with(nobody, "CONFAB_TOKEN", "bad"), upgrade).err()).contains("must be a signed JWT");
        writing.forEach((command, arguments) -> {
            Ended ended = run(nobody, command + " " + arguments);
            assertThat(ended.err())
                    .as(command)
                    .containsPattern(
                            command.startsWith("quota")
                                    ? "needs ADMIN on all"
                                    : "with: confab access grant user:nobody (all\\S* (WRITE|SCHEMA)|\\S+ ADMIN)\n");
            assertThat(ended.exitCode()).as(command).isOne();
        });
    }

    @Test
    @Tag("system")
    void shouldShowGrantsModesAndProvenAuthorsInTheHistory() {
        access.observe().join();
        access.enforce().join();
        access.grant("user:ci-token", "history", Right.WRITE).join();
        voter.as("user:root" + ".".repeat(200)).map("history").put("a", "1").join();

        assertThat(run(admin(), "history -n 4").out())
                .contains(
                        "access mode: OBSERVING -> ENFORCING",
                        "grant on history for user:ci-token: none -> WRITE",
                        "… (via cert:" + VOTER + ")");
        assertThat(run(admin(), "history -n 2 --json").out()).contains("WRITE").doesNotContain("hidden");
        assertThat(voter.audit(HistoryRange.last(2)).entries())
                .anyMatch(entry -> entry.toJson().contains("\"after\":\"WRITE\""));
    }

    @Test
    @Tag("system")
    void shouldNameTheTokensUserAsAuthorInEveryMode() {
        run(admin(), "put authors a 1");
        run(admin(), "put authors a 2 --as deploy");
        access.turnOff().join();
        run(admin(), "put authors a 3");

        assertThat(run(certificate(CLI), "history authors a").out())
                .containsPattern("(?s)Z  user:alice .*Z  deploy \\(via user:alice\\) .*Z  user:alice ");
    }

    @Test
    @Tag("system")
    void shouldRefuseABadTokenAndNotNeedOneToRead() {
        String expired = issuer.token("alice", List.of("ops"), Duration.ofHours(-1));

        Ended put = run(with(certificate(VOTER), "CONFAB_TOKEN", expired), "put bad a 1");

        assertThat(put.exitCode()).isOne();
        assertThat(put.err()).contains("the token expired").doesNotContain(expired.substring(0, 20));
        assertThat(voter.map("bad").get("a")).isEmpty();
        assertThat(run(certificate(CLI), "label bad --token-file ~/none").exitCode())
                .isZero();
    }

    @Test
    @Tag("system")
    void shouldCheckTheGrantsOfADryRun() throws IOException {
        Files.writeString(home.resolve("dry.properties"), "a=2");
        String line = "import dry ~/dry.properties --dry-run --json";

        assertThat(run(user("nobody"), line).out())
                .contains("\"accepted\":false", "confab access grant user:nobody dry WRITE");
        Map<String, String> withoutVoters = new HashMap<>(certificate(CLI));
        withoutVoters.remove("CONFAB_TLS_VOTERS");
        assertThat(run(withoutVoters, line).out()).contains("\"accepted\":true", "\"mayBeDenied\":true");
        assertThat(run(certificate(CLI), line).out())
                .contains("\"accepted\":false", "confab access grant cert:cli.acme.example dry WRITE");
    }

    @Test
    void shouldGrantAndSayIfThatLowersOrLimitsNothing() {
        access.grant("user:bob", "shop", Right.SCHEMA).join();
        access.grant("user:bob", "shop/a", Right.ADMIN).join();
        access.grant("user:bob", "shop2", Right.READ).join();

        Ended granted = run(admin(), "access grant user:bob shop/a write --json");

        assertThat(granted.out()).contains("\"outcome\":\"committed\"", "\"before\":\"ADMIN\"");
        assertThat(granted.err())
                .contains("lowers the grant from ADMIN to WRITE", "has SCHEMA on shop, and", "at or below shop/a");
        assertThat(run(certificate(CLI), "access --in shop").out())
                .startsWith("access: enforcing")
                .containsPattern("(?s)\\* +group:ops +ADMIN\nshop +user:bob +SCHEMA\nshop/a +user:bob +WRITE\n$");
        assertThat(run(certificate(CLI), "access explain user:bob shop/a/b --json")
                        .out())
                .contains("\"right\":\"SCHEMA\"");
    }

    @Test
    @Tag("system")
    void shouldChangeNothingIfItIsUnclearWhatIsMeant() {
        long revision = voter.head().revision();

        for (String line : List.of(
                "access grant user:eve ADMIN",
                "access grant user:eve a.txt b.txt ADMIN",
                "access grant user:eve a --everything ADMIN",
                "access grant user:eve a ALL",
                "access --in prod off",
                "access enfroce")) {
            assertThat(run(admin(), line).exitCode()).as(line).isEqualTo(2);
        }

        assertThat(voter.head().revision()).isEqualTo(revision);
    }

    @Test
    @Tag("system")
    void shouldSayWhatARevocationLeaves() {
        access.grant("user:carol", "left", Right.READ).join();
        access.grant("user:carol", "left/a", Right.WRITE).join();
        voter.map("left/a").put("k", "1", Duration.ofHours(1)).join();

        Ended revoked = run(admin(), "access revoke user:carol left/a");
        Ended again = run(admin(), "access revoke user:carol left/a");

        assertThat(revoked.out()).startsWith("committed");
        assertThat(revoked.err())
                .contains("remains: user:carol has READ on left\n", "group:ops has ADMIN", "pending change left/a:k");
        assertThat(again.exitCode()).isZero();
        assertThat(again.out()).startsWith("unchanged");
    }

    @Test
    @Tag("system")
    void shouldShowWhatStillLacksAGrantAndAskBeforeEnforcing() {
        assertThat(run(admin(), "access observe").err()).contains("were enforced until now");
        run(user("dave"), "put seen/a k 1");
        run(user("dave"), "put seen/b k 1");
        access.grant("user:dave", "seen/a", Right.WRITE).join();

        Ended denials = run(certificate(CLI), "access denials");
        Ended unasked = run(admin(), "access enforce");

        assertThat(denials.out())
                .containsPattern("user:dave +seen/a +WRITE +observed +1 +\\S+ +granted\n")
                .contains("  confab access grant user:dave seen/b WRITE\n");
        assertThat(unasked.err()).contains("user:dave seen/b WRITE", "--yes").doesNotContain("seen/a");
        assertThat(access.mode()).isEqualTo(AccessMode.OBSERVING);
        assertThat(run(admin(), "access enforce --yes --json").out()).contains("\"mode\":\"enforcing\"");
    }

    @Test
    @Tag("system")
    void shouldSayWhoTheLeaderTakesTheCallerFor() {
        assertThat(run(admin(), "access whoami --json").out())
                .startsWith("{\"principal\":\"user:alice\",\"groups\":[\"group:ops\"],\"voter\":false,\"grants\":[{");
        assertThat(run(certificate(VOTER), "access whoami").out())
                .isEqualTo("cert:" + VOTER + "\n\na voter's certificate administers everything\n");
    }

    @Test
    @Tag("system")
    void shouldShowTheModeAndWhoIsUnprotectedInTheStatus() {
        try (Confab careless = cluster.launch(
                "careless",
                options -> ConfabOptions.builder()
                        .cluster("test")
                        .node("careless")
                        .seeds(cluster.addresses())
                        .tls(TestAuthority.tls("orders.acme.example")))) {
            careless.awaitReady(TestCluster.PATIENCE);

            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    run(certificate(CLI), "status").out())
                            .contains("\naccess: enforcing", "note: careless: believes every member", VOTER + "\n"));

            Ended refused = run(admin(), "access enforce --yes");
            assertThat(refused.exitCode()).isOne();
            assertThat(refused.err()).contains("tls.voters is not set on careless", "#name-the-voters", "add --force");
            assertThat(run(admin(), "access enforce --yes --force").exitCode()).isZero();
        }
    }

    @Test
    @Tag("system")
    void shouldRestoreAndRecoverOnlyWithAVotersCertificate() {
        run(certificate(CLI), "backup ~/backup");
        String node = " --node new --data-directory ~/new";

        assertThat(run(certificate(CLI), "restore ~/backup" + node).err()).contains("must have a voter's certificate");
        assertThat(run(certificate(CLI), "recover" + node).err()).contains("must have a voter's certificate");
        assertThat(run(certificate(VOTER), "restore ~/backup" + node).out()).startsWith("restored");
    }

    private static Stream<String> commands(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .flatMap(command -> Stream.concat(
                        Stream.of(command.getCommandSpec().qualifiedName().substring("confab ".length())),
                        commands(command)));
    }

    private static Map<String, String> admin() {
        return user("alice", "ops");
    }

    private static Map<String, String> user(String name, String... groups) {
        return with(certificate(CLI), "CONFAB_TOKEN", issuer.token(name, groups));
    }

    private static Map<String, String> certificate(String name) {
        return Map.of(
                "HOME", home.toString(),
                "CONFAB_CLUSTER", "test",
                "CONFAB_SEEDS", cluster.addresses().get(0),
                "CONFAB_TLS_CERTIFICATE", TestAuthority.certificate(name).toString(),
                "CONFAB_TLS_KEY", TestAuthority.key(name).toString(),
                "CONFAB_TLS_AUTHORITY", TestAuthority.authority().toString(),
                "CONFAB_TLS_VOTERS", VOTER);
    }

    private static Map<String, String> with(Map<String, String> environment, String variable, String value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value);
        return more;
    }

    /** Splits the line at blanks, and replaces {@code ~} by the test's directory. */
    private static Ended run(Map<String, String> environment, String line) {
        String[] arguments = Stream.of(line.split(" ", -1))
                .map(word -> word.replace("~", home.toString()))
                .toArray(String[]::new);
        return ShopCluster.run("", false, environment, arguments);
    }
}
