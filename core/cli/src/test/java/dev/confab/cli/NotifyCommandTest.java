package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Transaction;
import dev.confab.access.Right;
import dev.confab.cli.notify.MockReceiver;
import dev.confab.fixtures.FreePorts;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryRange;
import dev.confab.http.HttpApi;
import dev.confab.internal.json.JsonObject;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.settings.Setting;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestIssuer;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class NotifyCommandTest {

    private static final String ACME = "prod/acme";
    private static final String ORDERS = "prod/acme/orders";
    private static final String GLOBEX = "prod/globex";
    private static final String VALUE = "a-private-value";
    private static final String PROPOSAL = "0123456789abcdef";
    private static final String ACME_TOKEN = "t".repeat(32);
    private static final String GLOBEX_TOKEN = "u".repeat(32);
    private static final String READY = "posting the events";

    private final String listen = FreePorts.address();
    private final String api = FreePorts.address();
    private final List<RunningNotifier> notifiers = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path home;

    private Path webhook;
    private Path positionFile;
    private MockReceiver receiver;
    private Confab confab;

    @BeforeEach
    void start() throws IOException {
        receiver = new MockReceiver();
        webhook = Files.writeString(home.resolve("webhook"), receiver.url() + "\n");
        positionFile = home.resolve("webhook.position");
        Files.writeString(home.resolve("acme"), ACME_TOKEN);
        Files.writeString(home.resolve("globex"), GLOBEX_TOKEN);
        environment.put("HOME", home.toString());
        environment.put("CONFAB_URL", "http://" + api);
        environment.put(
                "CONFAB_TOKEN_FILE",
                Files.writeString(home.resolve("token"), ACME_TOKEN).toString());
        startNode(options("data"));
        put("old");
    }

    @AfterEach
    void stop() {
        try {
            notifiers.forEach(RunningNotifier::close);
        } finally {
            confab.close();
            receiver.close();
        }
        assertThat(Stream.concat(
                        receiver.posts.stream().map(MockReceiver.Post::body),
                        notifiers.stream().map(RunningNotifier::output)))
                .allSatisfy(text -> assertThat(text).doesNotContain(VALUE, ACME_TOKEN, MockReceiver.SECRET, GLOBEX));
    }

    @Test
    void shouldPostChangesProposalsEndedRolloutsAndDroppedSchedules() {
        notifier().awaitOutput(READY);
        Author bob = confab.as("bob");
        String home = "proposals/" + ACME;
        bob.transaction()
                .put(ORDERS, "api-secret", VALUE)
                .remove(ORDERS, "old")
                .put(GLOBEX, "a", VALUE)
                .because("[console 1ckp354] OPS-1, now " + VALUE + " at db://ann:hunter2@host")
                .commit()
                .join();
        bob.map(home).put("proposal-" + PROPOSAL + "-secret", VALUE).join();
        bob.map(home).put("proposal-" + PROPOSAL + "-claim", VALUE).join();
        bob.map(home)
                .because("withdrawn")
                .remove("proposal-" + PROPOSAL + "-secret")
                .join();
        String aborted = startRollout(ORDERS, GLOBEX);
        bob.rollout(aborted).abort("INC-9").join();
        String promoted = startRollout(ORDERS);
        bob.rollout(promoted).promote().join();
        dropSchedule(bob);

        awaitEvents(7);

        assertThat(receiver.accepted("type"))
                .containsExactly(
                        "change",
                        "proposal-opened",
                        "proposal-closed",
                        "rollout-aborted",
                        "rollout-promoted",
                        "change",
                        "schedule-dropped");
        assertThat(receiver.accepted("summary"))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith(": bob set api-secret in " + ORDERS + ", removed old in " + ORDERS
                                        + " (OPS-1, now <hidden> at db://ann:<hidden>@host)"),
                        line -> assertThat(line).endsWith(": bob opened proposal " + PROPOSAL + " for " + ACME),
                        line -> assertThat(line).endsWith(PROPOSAL + " for " + ACME + " (withdrawn)"),
                        line -> assertThat(line)
                                .contains(": rollout " + aborted + " was aborted in " + ORDERS + " (")
                                .doesNotContain("INC-9"), // the note of a rollout that concerns another tenant
                        line -> assertThat(line)
                                .contains(": rollout " + promoted + " was promoted in " + ORDERS, "by bob"),
                        line -> assertThat(line).contains("set pool in " + ORDERS),
                        line -> assertThat(line).contains("bob scheduled for size in " + ORDERS + " was dropped"));
        assertThat(receiver.posts.get(0).body())
                .contains("\"keys\":[{\"namespace\":\"" + ORDERS + "\",\"key\":\"api-secret\",\"action\":\"set\"},");
        assertThat(receiver.accepted("id")).doesNotHaveDuplicates();
    }

    @Test
    void shouldPostEachPauseOfItsPrefixOnceAlsoIfTheRolloutHasEndedSince() {
        RunningNotifier first = notifier().awaitOutput(READY);
        Author bob = confab.as("bob");
        String id = bob.rollout()
                .because("now " + VALUE)
                .put(ORDERS, "api-secret", VALUE)
                .to(Audience.requests())
                .steps(Step.percent(10), Step.percent(20))
                .start()
                .join();
        bob.rollout(id).because("INC-9").pause().join();
        awaitSummary(put("while-open"));
        first.close();
        bob.rollout(id).advance().join();
        String shared = startRollout(ACME, GLOBEX);
        for (String each : List.of(id, startRollout("proposals/" + ACME), startRollout(GLOBEX + "/a"), shared)) {
            bob.rollout(each).resume().join();
            bob.rollout(each).pause().join();
        }
        bob.rollout(id).abort().join();

        notifier();

        awaitSummary(put("last"));
        assertThat(receiver.accepted().stream()
                        .filter(event -> event.text("type").equals("rollout-paused"))
                        .map(event -> event.text("summary")))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith(": rollout " + id + " was paused in " + ORDERS + " (now <hidden>; rollout "
                                        + id + " paused, step 1 of 2 (10%); by bob: INC-9)"),
                        line -> assertThat(line).contains(id + " paused, step 2 of 2"),
                        line -> assertThat(line).contains(shared + " was paused in " + ACME + " ("));
    }

    @Test
    void shouldPostEachRollbackAsARollback() {
        long before = confab.token().revision();
        notifier().awaitOutput(READY);

        for (int i = 0; i < 2; i++) {
            put("old");
            long revision = confab.as("bob")
                    .rollback()
                    .namespace(ORDERS)
                    .to(before)
                    .commit()
                    .join()
                    .revision();

            awaitSummary("Revision " + revision + ": bob rolled back old in " + ORDERS);
        }
        assertThat(receiver.posts.get(1).body()).contains("\"action\":\"set\"", "\"rollback\":true");
    }

    @Test
    void shouldNotQuoteTheValueForWhichAnApplicationAbortedARollout() {
        notifier("--format=chat").awaitOutput(READY);
        try (Confab application = Confab.start(
                        ConfabOptions.builder().node("app").seeds(listen).build())
                .awaitReady(PATIENCE)) {
            Setting<Integer> pool = application
                    .map(ORDERS)
                    .setting(
                            "pool",
                            text -> {
                                throw new IllegalArgumentException(text + " conflicts with another-value");
                            },
                            5);
            String id = confab.rollout()
                    .put(ORDERS, "pool", VALUE)
                    .to(Audience.nodes())
                    .steps(Step.nodes(1))
                    .start()
                    .join();

            awaitEvents(1);

            assertThat(receiver.accepted("text").get(0))
                    .contains(": rollout " + id + " was aborted in " + ORDERS + " (", "; node app: see confab rollout")
                    .doesNotContain("another-value");
            assertThat(pool.get()).isEqualTo(5);
        }
    }

    @Test
    void shouldNotNameARolloutOfAnotherPrefixThatTheSameWriteEnds() {
        String elsewhere = "proposals/" + ACME; // which the token also reads
        String own = startRollout(ORDERS);
        startRollout(elsewhere);
        notifier().awaitOutput(READY);

        confab.transaction()
                .put(ORDERS, "pool", "2")
                .put(elsewhere, "pool", "2")
                .force()
                .commit()
                .join();

        awaitSummary(put("last"));
        assertThat(receiver.accepted("type")).containsExactly("rollout-aborted", "change", "change");
        assertThat(receiver.accepted().get(0).text("rollout")).isEqualTo(own);
    }

    @Test
    void shouldDeliverEveryEventToAReceiverThatFailsHangsAndRestarts() throws IOException {
        RunningNotifier first = notifier("--timeout=3s").awaitOutput(READY);
        receiver.statuses.addAll(List.of(200, 503, 200, 429, 200, MockReceiver.NO_ANSWER, 200, MockReceiver.HANG));
        List<String> expected = new ArrayList<>(putMany("early", 6));
        first.awaitOutput("no answer within");
        awaitEvents(6);

        receiver.close();
        expected.addAll(putMany("late", 3));
        first.awaitOutput("check the network");
        receiver.statuses.add(MockReceiver.HANG);
        int posts = receiver.posts.size();
        receiver.restart();
        await().atMost(PATIENCE).until(() -> receiver.posts.size() > posts);
        first.close();
        expected.addAll(putMany("beyond-a-window", 600));
        notifier();
        awaitEvents(expected.size());

        assertThat(receiver.accepted("summary")).isEqualTo(expected);
        assertThat(receiver.posts.stream().map(MockReceiver.Post::body).distinct())
                .hasSameSizeAs(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void shouldGoOnAfterARestoreAndTellEachTenantOnlyOfItsOwn(int newCommits) throws IOException {
        try (MockReceiver other = new MockReceiver()) {
            notifier().awaitOutput(READY);
            Path otherFile = Files.writeString(home.resolve("other"), other.url());
            Map<String, String> ofOther = new HashMap<>(environment);
            ofOther.put("CONFAB_TOKEN_FILE", home.resolve("globex").toString());
            try (RunningNotifier second = new RunningNotifier(ofOther, "notify", GLOBEX, "--to-file=" + otherFile)) {
                second.awaitOutput("proposals are not posted").awaitOutput(READY);
                String id = confab.rollout()
                        .put(ORDERS, "pool", VALUE)
                        .to(Audience.nodes())
                        .steps(Step.nodes(1))
                        .paused()
                        .start()
                        .join();
                confab.map(GLOBEX).put("kept", VALUE).join();
                Path backup = home.resolve("backup");
                confab.backup(backup);
                putMany("lost", 5);
                awaitEvents(5);
                await().atMost(PATIENCE).until(() -> other.accepted().size() == 1);

                confab.close();
                Confab.restore(options("restored").build(), backup);
                startNode(options("restored"));
                List<String> expected = putMany("new", newCommits);
                confab.map(GLOBEX).put("later", VALUE).join();

                awaitSummary(expected.get(newCommits - 1));
                await().atMost(PATIENCE).until(() -> other.accepted().size() == 3);
                assertThat(receiver.accepted("type").get(5)).isEqualTo("restored");
                assertThat(receiver.accepted("type"))
                        .containsOnlyOnce("restored")
                        .doesNotContain("gap");
                assertThat(receiver.accepted("summary"))
                        .containsSubsequence(expected)
                        .anyMatch(line -> line.contains("rollout " + id + " was aborted"));
                assertThat(receiver.accepted("id")).doesNotHaveDuplicates();
                assertThat(other.accepted("type")).containsExactly("change", "restored", "change");
                assertThat(other.posts).noneMatch(post -> post.body().contains(ACME));
            }
        }
    }

    @Test
    void shouldGoOnInAClusterThatIsFoundedFromABackup() throws IOException {
        Path backups = Files.createDirectory(home.resolve("backups"));
        confab.close();
        startNode(options("data").backups(backups));
        notifier().awaitOutput(READY);
        String before = put("before");
        awaitEvents(1);
        int oldId = confab.token().cluster();

        confab.close();
        startNode(options("founded").backups(backups));
        String after = put("after");

        awaitSummary(after);
        assertThat(confab.token().cluster()).isNotEqualTo(oldId);
        assertThat(confab.map(ORDERS).get("before")).isPresent();
        assertThat(receiver.accepted("type")).containsExactly("change", "restored", "change");
        assertThat(receiver.accepted("summary")).startsWith(before);
    }

    @Test
    void shouldNameTheRevisionsThatHaveLeftTheHistory() {
        notifier().awaitOutput(READY).close();
        long first = confab.token().revision() + 1;
        confab.close();
        startNode(options("data").history(HistoryOptions.DEFAULT.bytes(64 * 1024)));
        await().atMost(PATIENCE).until(() -> {
            confab.map(ORDERS).put("large", VALUE.repeat(1_000)).join();
            return confab.audit(HistoryRange.last(1).upTo(first + 1)).entries().isEmpty();
        });
        String newest = put("key");

        notifier().awaitOutput("may be missing");

        awaitSummary(newest);
        JsonObject gap = receiver.accepted().get(0);
        assertThat(gap.text("type")).isEqualTo("gap");
        assertThat(gap.number("from")).isEqualTo(first);
        assertThat(receiver.accepted().stream().map(event -> event.number("revision")))
                .containsAll(confab.map(ORDERS).history(HistoryRange.last(1_000)).commits().stream()
                        .map(commit -> commit.revision())
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPostOrReportTheCommitsThatABusyNamespaceHasDropped(boolean hasDisk) {
        confab.close();
        ConfabOptions.Builder options = hasDisk ? options("small") : optionsInMemory();
        startNode(options.history(HistoryOptions.DEFAULT.commits(5)));
        notifier().awaitOutput(READY).close();
        confab.map(ACME).put("quiet", VALUE).join();
        List<String> expected = new ArrayList<>(List.of(put("first")));
        long first = confab.token().revision();
        await().atMost(PATIENCE).until(() -> {
            expected.addAll(putMany("busy", 10));
            return confab.map(ORDERS).history(HistoryRange.last(1)).oldestReadable() > first;
        });
        expected.add(put("last"));

        notifier();

        awaitSummary(expected.get(expected.size() - 1));
        assertThat(receiver.accepted("summary")).anyMatch(line -> line.contains("quiet"));
        if (hasDisk) {
            assertThat(receiver.accepted("summary")).endsWith(expected.toArray(String[]::new));
            assertThat(receiver.accepted("type")).containsOnly("change");
        } else {
            assertThat(receiver.accepted("type")).startsWith("gap");
            assertThat(receiver.accepted().get(0).number("revision")).isGreaterThanOrEqualTo(first);
        }
    }

    @Test
    void shouldGoOnAtAnotherNode() {
        String otherApi = FreePorts.address();
        HttpApi served = HttpApi.on(otherApi).token("acme", home.resolve("acme"), Right.READ, ACME);
        try (Confab other = Confab.start(ConfabOptions.builder()
                .node("other")
                .seeds(listen)
                .httpApi(served)
                .build())) {
            other.awaitReady(PATIENCE).sync().join();
            environment.put("CONFAB_URL", "http://" + otherApi + ",http://" + api);
            notifier().awaitOutput(READY);
        }

        awaitSummary(put("key"));
    }

    @Test
    void shouldNameOnlySomeKeysOfALargeCommit() {
        notifier().awaitOutput(READY);
        Transaction large = confab.transaction();
        IntStream.range(0, 108).forEach(i -> large.put(ORDERS, "k" + i, VALUE.repeat(500)));

        large.commit().join();

        awaitEvents(1);
        assertThat(receiver.accepted("summary").get(0)).endsWith("and 103 more");
        assertThat(receiver.accepted().get(0).number("moreKeys")).isEqualTo(8);
    }

    @Test
    void shouldRefuseAPositionFileThatIsInUseDamagedOrOfAnotherPrefixOrCluster() throws IOException {
        try (RunningNotifier first = notifier()) {
            first.awaitOutput("there is no position in " + positionFile);
            assertRefused(notifier(), "another confab notify uses");
        }
        String stored = Files.readString(positionFile);
        assertRefused(command("notify", ORDERS, "--to-file=" + webhook), "has one of " + ACME);
        Files.writeString(positionFile, stored.replace("\"cluster\":\"", "\"cluster\":\"staging-"));
        assertRefused(notifier(), "in staging-");
        for (String damaged :
                List.of("", "{}", stored.substring(0, 40), stored.replace("position\":\"", "position\":\"x"))) {
            Files.writeString(positionFile, damaged);
            assertRefused(notifier(), "delete a damaged file");
        }
        assertRefused(notifier("--position-file=" + webhook), "found other content");
        assertRefused(notifier("--position-file=" + home.resolve("none/position")), "persistent directory");
    }

    @Test
    void shouldRefuseToStartWithoutReadOnThePrefixOrWithoutAUrl() {
        assertRefused(command("notify", "prod", "--to-file=" + webhook), "needs READ on prod and");
        assertRefused(notifier("--proposals=asked"), "needs READ on asked/" + ACME);
        environment.remove("CONFAB_URL");

        assertThat(notifier().awaitOutput("give --url").exitCode()).isEqualTo(ExitCode.WRONG_CALL);
    }

    @Test
    void shouldLoseNothingWhileItsTokenIsWrongAndEndIfThatLasts() throws IOException {
        Path token = home.resolve("token");
        RunningNotifier patient = notifier("--timeout=1m").awaitOutput(READY);
        Files.writeString(token, GLOBEX_TOKEN);
        String first = put("first");
        patient.awaitOutput("needs READ on " + ACME);
        Files.writeString(token, ACME_TOKEN);
        awaitSummary(first);
        patient.close();

        RunningNotifier impatient = notifier("--timeout=3s").awaitOutput(READY);
        Files.writeString(token, "x".repeat(32));
        String second = put("second");
        assertThat(impatient.exitCode()).isEqualTo(ExitCode.REFUSED);
        Files.writeString(token, ACME_TOKEN);
        notifier();

        awaitSummary(second);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldRunWithAUsersRenewedTokenUntilTheGrantIsRevoked() throws IOException {
        TestIssuer issuer = new TestIssuer(home);
        confab.close();
        startNode(options("secure")
                .tls(TestAuthority.tls("voter").voters("voter"))
                .tokens(issuer.options()));
        confab.access().grant("user:root", "*", Right.ADMIN).join();
        confab.access().grant("group:acme", ACME, Right.ADMIN).join();
        confab.access().enforce().join();
        confab.sealing(ACME).force().to(TestSealKey.generate().publicKey()).join();
        Path token = Files.writeString(home.resolve("jwt"), issuer.token("ann", "acme"));
        Path expired =
                Files.writeString(home.resolve("expired"), issuer.token("ann", List.of("acme"), Duration.ofHours(-1)));
        environment.remove("CONFAB_TOKEN_FILE");
        String command = "cat '" + expired + "' && cp '" + token + "' '" + expired + "'";
        RunningNotifier notifier =
                notifier("--timeout=3s", "--token-command=" + command).awaitOutput(READY);

        confab.map(ORDERS).put("sealed", VALUE).join();
        awaitEvents(1);
        confab.access().revoke("group:acme", ACME).join();

        assertThat(notifier.exitCode()).as(notifier.output()).isEqualTo(ExitCode.REFUSED);
        assertThat(receiver.posts.get(0).body()).doesNotContain("sealed:");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldEndAtSigtermWhileTheReceiverHangsAndRepeatTheEventLater() throws Exception {
        Path output = home.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "notify",
                ACME,
                "--to-file=" + webhook,
                "--timeout=5m");
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await().atMost(PATIENCE).until(() -> Files.readString(output).contains(READY));
            receiver.statuses.add(MockReceiver.HANG);
            put("key");
            await().atMost(PATIENCE).until(() -> !receiver.posts.isEmpty());

            process.destroy();

            assertThat(process.onExit()).succeedsWithin(PATIENCE);
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
        notifier();
        awaitEvents(1);
        assertThat(receiver.accepted("id"))
                .containsExactly(receiver.posts.get(0).json().text("id"));
    }

    private static void assertRefused(RunningNotifier notifier, String message) {
        assertThat(notifier.exitCode()).as(notifier.output()).isEqualTo(ExitCode.REFUSED);
        assertThat(notifier.output()).contains(message);
    }

    /** A rule that comes after the schedule refuses its value. */
    private void dropSchedule(Author author) {
        author.transaction()
                .put(ORDERS, "size", VALUE)
                .effectiveAt(Instant.now().plus(Duration.ofSeconds(3)))
                .commit()
                .join();
        confab.schema(ORDERS).force().set(Rule.parse("size", "type=integer")).join();
    }

    private String startRollout(String... namespaces) {
        var rollout = confab.rollout();
        for (String namespace : namespaces) {
            rollout = rollout.put(namespace, "pool", VALUE);
        }
        return rollout.to(Audience.requests())
                .steps(Step.percent(10))
                .paused()
                .start()
                .join();
    }

    private void awaitEvents(int count) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(receiver.accepted()).as(outputs()).hasSize(count));
    }

    private void awaitSummary(String summary) {
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(receiver.accepted("summary")).as(outputs()).contains(summary));
    }

    private String outputs() {
        return notifiers.stream().map(RunningNotifier::output).toList().toString();
    }

    /** Returns the summary of its event. */
    private String put(String key) {
        long revision = confab.as("alice")
                .map(ORDERS)
                .put(key, VALUE + confab.token())
                .join()
                .revision();
        return "Revision " + revision + ": alice set " + key + " in " + ORDERS;
    }

    private List<String> putMany(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> put(prefix + i)).toList();
    }

    private RunningNotifier notifier(String... more) {
        return command(Stream.concat(Stream.of("notify", ACME, "--to-file=" + webhook), Stream.of(more))
                .toArray(String[]::new));
    }

    private RunningNotifier command(String... arguments) {
        RunningNotifier notifier = new RunningNotifier(Map.copyOf(environment), arguments);
        notifiers.add(notifier);
        return notifier;
    }

    private void startNode(ConfabOptions.Builder options) {
        confab = Confab.start(options.build()).awaitReady(PATIENCE);
    }

    private ConfabOptions.Builder options(String directory) {
        return optionsInMemory().dataDirectory(home.resolve(directory));
    }

    private ConfabOptions.Builder optionsInMemory() {
        return ConfabOptions.builder()
                .node("voter")
                .listen(listen)
                .seeds(listen)
                .httpApi(HttpApi.on(api)
                        .token("acme", home.resolve("acme"), Right.READ, ACME, "proposals/" + ACME)
                        .token("globex", home.resolve("globex"), Right.READ, GLOBEX));
    }
}
