package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Grant;
import dev.confab.access.Quota;
import dev.confab.access.Right;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryRange;
import dev.confab.http.HttpApi;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.sealing.PublicSealKey;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The mark of {@code flag off}. Most tests use a node without a history, which knows no step by its commit. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LastingFlagOffTest {

    private static final String RULES = "true if id = u1; false";

    private Served withoutHistory;
    private Served withShortHistory;
    private Confab node;
    private GitRepository git;
    private String name;
    private int count;

    private record Served(Confab node, Map<String, String> environment) {

        static Served start(Path token, HistoryOptions history) {
            String api = FreePorts.address();
            Confab node = Confab.start(ConfabOptions.builder()
                    .history(history)
                    .tls(TestAuthority.tls("voter").voters("voter"))
                    .httpApi(HttpApi.on(api).token("ann", token, Right.SCHEMA, Grant.EVERYTHING))
                    .build());
            return new Served(
                    node.awaitReady(ShopCluster.PATIENCE),
                    Map.of(
                            "CONFAB_URL",
                            "http://" + api,
                            "CONFAB_TOKEN_FILE",
                            token.toString(),
                            "HOME",
                            String.valueOf(token.getParent())));
        }
    }

    @BeforeAll
    void start(@TempDir Path home) throws IOException {
        Path token = Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
        withoutHistory = Served.start(token, HistoryOptions.DEFAULT.off());
        withShortHistory = Served.start(token, HistoryOptions.DEFAULT.commits(5));
    }

    @BeforeEach
    void newRepository(@TempDir Path home) {
        use(withoutHistory, home);
        name = "shop" + count++;
    }

    @AfterAll
    void stop() {
        withoutHistory.node().close();
        withShortHistory.node().close();
    }

    @Test
    void shouldKeepAFlagOffThatGetsOtherRulesAndAnotherSpellingAfterItsCommitIsGone() {
        switchOffAndLoseItsCommit();

        merge("flags.newPay: '" + RULES + "'");
        merge("flags.newPay: '" + RULES + "'");

        assertThat(values()).isEqualTo(Map.of("flags.newPay", "false; " + RULES));
    }

    @Test
    void shouldKeepAFlagOffWhoseRulesWereRolledBackAfterItsCommitIsGone() {
        switchOffAndLoseItsCommit();
        merge("flags.new-pay: '" + RULES + "'");
        long good = node.sync().join();
        merge("flags.new-pay: 'true if id = u2; false'");
        succeed("rollback " + name + " --yes --to " + good);

        merge("flags.new-pay: true");
        merge("flags.new-pay: true");

        assertThat(values()).isEqualTo(Map.of("flags.new-pay", "false; " + RULES));
    }

    private void switchOffAndLoseItsCommit() {
        use(withShortHistory, git.home());
        switchOff();
        long off = node.sync().join();
        await().atMost(ShopCluster.PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> {
            node.map(name).put("a", "1").join();
            return node.map(name).history(HistoryRange.last(1000)).commits().stream()
                    .allMatch(commit -> commit.revision() > off);
        });
    }

    @Test
    void shouldShowNoMarkInTheAuditAndRemoveItWithFlagOn() {
        use(withShortHistory, git.home());
        switchOff();
        assertThat(marks()).hasSize(1);
        List<String> scanned = new ArrayList<>();
        NodeAccess.CONFAB.get().node(node).history().scan(node.sync().join(), change -> scanned.add(change.what()));

        succeed("flag on " + name + " new-pay");

        assertThat(marks()).isEmpty();
        assertThat(scanned).containsExactly("value");
        assertThat(node.audit(HistoryRange.last(5)).entries())
                .flatMap(AuditEntry::changes)
                .extracting(AuditChange::what)
                .contains("value")
                .doesNotContain("ended-step", "order");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepAPlainFlagOffUntilAFileHasItOff(FileWay way) {
        switchOff();

        write(way, "{flags.new-pay: true, a: 1}", "");
        write(way, "{flags.newPay: true, a: 2}", "");
        write(way, "a: 3", "");
        assertThat(values()).isEqualTo(Map.of("flags.new-pay", "false", "a", "3"));

        write(way, "flags.new-pay: false", "");
        assertThat(marks()).isEmpty();
        write(way, "flags.new-pay: true", "");
        assertThat(values()).isEqualTo(Map.of("flags.new-pay", "true"));
    }

    @Test
    void shouldPutNewRulesOfAFileBehindFalse() {
        switchOff();

        merge("flags.new-pay: '" + RULES + "'");
        merge("{flags.new-pay: '" + RULES + "', a: 1}");

        assertThat(values()).containsEntry("flags.new-pay", "false; " + RULES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flag set NS new-pay true", "put NS flags.new-pay true", "remove NS flags.new-pay"})
    void shouldRemoveTheMarkWithAWriteByHand(String command) {
        switchOff();
        assertThat(marks()).hasSize(1);

        succeed(command.replace("NS", name));

        assertThat(marks()).isEmpty();
    }

    @Test
    void shouldRemoveTheMarkWithAForcedFile() {
        switchOff();
        assertThat(marks()).hasSize(1);

        write(FileWay.PLAN, "flags.new-pay: true", "emergency-step");

        assertThat(values()).containsEntry("flags.new-pay", "true");
        assertThat(marks()).isEmpty();
    }

    @Test
    void shouldNotCountTheMarkForALaterFalse() {
        switchOff();
        succeed("remove " + name + " --all-keys --yes");
        succeed("put " + name + " flags.new-pay false");

        merge("flags.new-pay: true");

        assertThat(values()).containsEntry("flags.new-pay", "true");
    }

    @Test
    void shouldMarkAFlagThatIsFalseAlreadyButOnlyOnce() {
        switchOff();
        succeed("put " + name + " flags.new-pay false");

        assertThat(succeed("flag off " + name + " new-pay").out()).doesNotContain("unchanged");
        assertThat(succeed("flag off " + name + " new-pay").out()).contains("unchanged");

        merge("flags.new-pay: true");
        assertThat(values()).containsEntry("flags.new-pay", "false");
    }

    @Test
    void shouldKeepASealedFlagOff() {
        PublicSealKey key = TestSealKey.generate().publicKey();
        node.sealing(name).to(key).join();
        String file = "flags.x: '" + key.seal(name, "flags.x", "true") + "'";
        merge(file);
        succeed("flag off " + name + " x");
        long off = node.sync().join();

        merge(file);

        assertThat(node.sync().join()).isEqualTo(off);
    }

    @Test
    void shouldSwitchOffWithoutTheMarkIfAQuotaIsFullAndMarkItWhenRepeated() {
        merge("flags.x: true");
        node.access()
                .quota(name, Quota.standard().with(Quota.Resource.BYTES, 1))
                .join();

        assertThat(succeed("flag off " + name + " x").err()).contains("no room for the mark");
        assertThat(values()).containsEntry("flags.x", "false");
        assertThat(marks()).isEmpty();

        node.access().removeQuota(name).join();
        assertThat(succeed("flag off " + name + " x").err()).doesNotContain("no room");
        merge("flags.x: true");
        assertThat(values()).containsEntry("flags.x", "false");
    }

    @Test
    void shouldSwitchOffInANamespaceWithTheLongestName() {
        name = "n".repeat(250);
        merge("flags.x: true");

        assertThat(succeed("flag off " + name + " x").err()).contains("no room for the mark");

        assertThat(values()).containsEntry("flags.x", "false");
    }

    private void use(Served served, Path home) {
        node = served.node();
        git = new GitRepository(home, served.environment());
    }

    private void switchOff() {
        node.map(name).put("flags.new-pay", "true").join();
        assertThat(succeed("flag off " + name + " new-pay").err()).doesNotContain("mark");
    }

    private void merge(String file) {
        write(FileWay.PLAN, file, "");
    }

    private void write(FileWay way, String file, String forced) {
        Ended ended = way.write(node, git.write(name + ".yml", file), name, forced);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
    }

    private Ended succeed(String line) {
        Ended ended = git.run(line);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended;
    }

    private Map<String, String> values() {
        return node.map(name).toMap();
    }

    private List<String> marks() {
        return NodeAccess.CONFAB
                .get()
                .node(node)
                .replica()
                .state()
                .namespace(SystemNamespaces.order(name + "/.ended-steps"))
                .keys()
                .stream()
                .filter(mark -> mark.startsWith("off-"))
                .toList();
    }
}
