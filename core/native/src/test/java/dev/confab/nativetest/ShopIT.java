package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.nativetest.voter.Voter;
import dev.confab.rollout.RolloutPhase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Spring application in each role. The same tests run on the JVM, which shows that they expect the JVM's behavior. */
@ParameterizedClass
@EnumSource
final class ShopIT {

    @TempDir
    private static Path directory;

    private static Cluster cluster;
    private static RunningShop shop;

    private final Deployment deployment;

    enum Deployment {
        JVM_CLIENT(Build.JVM, "client", RunningShop.Role.CLIENT),
        CLIENT(Build.NATIVE, "client", RunningShop.Role.CLIENT),
        CLIENT_WITH_CORE(Build.NATIVE, "core", RunningShop.Role.CLIENT),
        FOLLOWER(Build.NATIVE, "core", RunningShop.Role.FOLLOWER),
        VOTER(Build.NATIVE, "core", RunningShop.Role.VOTER);

        private final Build build;
        private final String artifact;
        private final RunningShop.Role role;

        Deployment(Build build, String artifact, RunningShop.Role role) {
            this.build = build;
            this.artifact = artifact;
            this.role = role;
        }

        RunningShop start() {
            return RunningShop.start(build.shop(artifact), role, cluster);
        }

        /** The voters that run in the test's JVM. */
        int[] otherVoters() {
            return role == RunningShop.Role.VOTER ? new int[] {0, 1} : new int[] {0, 1, 2};
        }
    }

    ShopIT(Deployment deployment) {
        this.deployment = deployment;
    }

    @BeforeParameterizedClassInvocation
    static void start(Deployment deployment) throws IOException {
        cluster = new Cluster(directory);
        cluster.startInThisJvm(0, 1, 2);
        cluster.node(0).sealing(Voter.SECRETS).to(cluster.file("seal.pub")).join();
        succeed("put " + Voter.SECRETS + " password at-the-start --sealed");
        if (deployment.role == RunningShop.Role.VOTER) {
            cluster.node(2).close();
        }
        shop = deployment.start();
        assertThat(shop.values()).contains("password: at-the-start");
        awaitCounted();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        cluster.close();
    }

    @Test
    void shouldUpdateMembersPropertiesAndLogLevels() throws IOException {
        String result = importAndWait("""
                pool.size=16
                greeting=#{1+1}
                db.timeout=1.5s
                db.hosts[0]=x
                db.hosts[1]=y
                db.retry.attempts=9
                mail.host=relay
                logging.level.shop=debug
                """);

        assertThat(result).startsWith("exit 0").doesNotContain("restart");
        assertThat(shop.values()).contains("members: 16 #{1+1}", "db: 1500 ms [x, y] 9", "mail: relay", "debug: true");

        succeed("remove prod/shop db.timeout --wait");
        assertThat(shop.values()).contains("db: 1000 ms [x, y] 9");
    }

    @Test
    void shouldUpdateBoundRecordsAndInterfaces() throws IOException {
        assertThat(shop.values()).contains("bound: 8 PT1S 3");

        importAndWait("limits.workers=2\nlimits.retry.pause=5s\nlimits.retry.attempts=7");

        assertThat(shop.values()).contains("bound: 2 PT5S 7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pool.size", "db.retry.attempts", "mail.pause"})
    void shouldRejectABadValueAndKeepTheOldOne(String key) {
        succeed("put prod/shop " + key + " 5 --wait");
        String before = shop.values();

        assertThat(cluster.command(0, "put prod/shop " + key + " many --wait"))
                .startsWith("exit 1")
                .contains("reject", key);

        assertThat(shop.values()).isEqualTo(before);
        succeed("remove prod/shop " + key + " --wait");
    }

    @ParameterizedTest
    @CsvSource({
        "threads, 3, Threads",
        "db.port, 2, Copier (possibly)",
        "region, eu, Copier (possibly)",
        "cache.size, 3, init method",
        "queue.depth, 5, worker (possibly)",
        "audit.enabled, true, condition of",
        "sweep.every, PT2H, @Scheduled"
    })
    void shouldReportAValueThatNeedsARestart(String key, String value, String reader) {
        assertThat(succeed("put prod/shop " + key + " " + value + " --wait"))
                .contains("restart", reader)
                .doesNotContainIgnoringCase("LiveMembers");

        succeed("remove prod/shop " + key + " --wait");
    }

    @Test
    void shouldAbortABadRolloutAndPromoteAGoodOne() {
        String options = " --steps 100% --observe 1s --label application=shop --wait";
        cluster.node(0).transferLeadership(Cluster.name(0)).join(); // a leader tries no candidate

        assertThat(cluster.command(0, "rollout start prod/shop pool.size=many" + options))
                .startsWith("exit 1")
                .containsAnyOf("pool.size", "this client is unwell"); // once aborted, a client's text is gone
        await().until(() ->
                cluster.node(0).rollouts().stream().anyMatch(rollout -> rollout.phase() == RolloutPhase.ABORTED));
        succeed("rollout start prod/shop pool.size=64" + options);

        await().untilAsserted(
                        () -> assertThat(succeed("get prod/shop pool.size")).contains("64"));
        assertThat(shop.values()).contains("members: 64");
    }

    @Test
    void shouldEvaluateAFlag() {
        assertThat(shop.values()).contains("flag: false false");

        succeed("flag set prod/shop new-login true~if~tier~=~beta;~false --wait");

        assertThat(shop.values()).contains("flag: true false");
    }

    @Test
    void shouldDecryptASealedValue() {
        succeed("put " + Voter.SECRETS + " password hunter2 --sealed --wait");

        assertThat(shop.values()).contains("password: hunter2");
    }

    @Test
    void shouldGiveThePoolOnlyALoginThatWorks() throws IOException {
        String change = "spring.datasource.hikari.maximum-pool-size=3\n"
                + "spring.datasource.username=green\nspring.datasource.password=";

        assertThat(importAndWait(change + "wrong")).startsWith("exit 1");
        assertThat(shop.get("/pool")).startsWith("200 BLUE");

        assertThat(importAndWait(change + "two")).startsWith("exit 0");
        await().untilAsserted(() -> assertThat(shop.get("/pool")).isEqualTo("200 GREEN 3"));
        succeed("remove prod/shop spring.datasource.username spring.datasource.password --yes --wait");
    }

    @Test
    void shouldShowItsHealthAndMetrics() {
        assertThat(shop.get("/actuator/health/confab")).startsWith("200").contains("\"UP\"", "revision");
        assertThat(shop.get("/actuator/metrics/confab.revision")).startsWith("200");
    }

    @Test
    void shouldStartFromItsDiskWhileAllOthersAreDown() {
        succeed("put prod/shop greeting from-the-disk --wait");
        shop.program().stop();
        IntStream.of(deployment.otherVoters())
                .parallel()
                .forEach(number -> cluster.node(number).close());

        shop = deployment.start();

        assertThat(shop.values()).contains("from-the-disk");
        cluster.startInThisJvm(deployment.otherVoters());
        awaitCounted();
    }

    /** {@code --wait} overlooks a client until its first report. */
    private static void awaitCounted() {
        await().atMost(Cluster.PATIENCE)
                .until(() ->
                        cluster.command(0, "put prod/shop threads 9 --wait").contains("Threads"));
        succeed("remove prod/shop threads --wait");
    }

    /** The pool's password is plaintext here, beside a sealed layer. */
    private static String importAndWait(String properties) throws IOException {
        cluster.write("values.properties", properties);
        return cluster.command(0, "import prod/shop @values.properties --yes --wait --force=plaintext");
    }

    private static String succeed(String line) {
        return cluster.succeed(0, line);
    }
}
