package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.Status;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.BeanRejections.Failure;
import dev.confab.internal.state.rollout.RestartMark;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import dev.confab.testing.TestSealKey;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What commands and the API say of real clients. A command is a member of its own, so it has to collect their reports. */
@Tag("slow")
final class CommandsWithClientsTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofThree();

    private final List<Confab> clients = new ArrayList<>();

    @TempDir
    Path home;

    @AfterEach
    void closeClients() {
        clients.forEach(Confab::close);
    }

    @Test
    void shouldCountOnlyClientsWhoseLayersChangeAndForgetThemAtTheirGoodbye() throws IOException {
        put("good", "size", "1");
        Confab client = client("web-1", "good/web");
        client("mail-1", "good/mail");
        Setting<Integer> size = client.layered("good", "web").setting("size", Integer.class, 0);

        Ended own = shop.run("put", "good/web", "size", "2", "--wait");
        int applied = size.get();
        Ended shared = shop.run("put", "good", "size", "3", "--wait");
        Ended other = shop.run("put", "good/other", "size", "4", "--wait", "--json");
        closeClients();
        Ended after = shop.run("put", "good/web", "size", "5", "--wait");

        assertThat(own.out()).endsWith("applied by 3 of 3 nodes and 1 of 1 client\n");
        assertThat(applied).isEqualTo(2);
        assertThat(shared.out()).endsWith("and 2 of 2 clients\n");
        assertThat(shared.err())
                .isEqualTo("warning: size is hidden by the layer good/web on 1 client: web-1 (client)\n");
        assertThat(other.out()).doesNotContain("client");
        assertThat(after.out()).endsWith("applied by 3 of 3 nodes\n");
        assertThat(after.err()).isEmpty();
    }

    @Test
    void shouldFailTheWaitButNotTheCheckIfAClientRejectsAValue() throws IOException {
        Setting<Integer> size = client("bad-1", "bad").layered("bad").setting("size", Integer.class, 1);

        Ended put = shop.run("put", "bad", "size", "many", "--wait");
        Ended status = shop.run("status", "--check");
        Ended json = shop.run("status", "--json");
        Ended other = shop.run("put", "bad", "other", "1", "--wait");
        Ended corrected = shop.run("put", "bad", "size", "2", "--wait");

        assertThat(put.exitCode()).isEqualTo(1);
        assertThat(put.out()).endsWith("applied by 3 of 3 nodes and 0 of 1 client\n");
        assertThat(put.err()).startsWith("bad-1 (client) rejects it: size").doesNotContain("many");
        assertThat(status.exitCode()).isZero();
        assertThat(status.out()).contains("rejected by these clients: bad-1", "note: clients of bad: bad-1");
        assertThat(json.out()).contains("{\"client\":\"bad-1\"", "\"rejections\":[\"size");
        assertThat(other.exitCode()).isZero();
        assertThat(corrected.exitCode()).isZero();
        assertThat(size.get()).isEqualTo(2);
    }

    @Test
    void shouldFailTheWaitUntilTheListenersOfANodeAndAClientReturn() throws IOException {
        Confab client = client("pool-1", "pool");
        AtomicBoolean isFailing = new AtomicBoolean();
        Runnable call = () -> {
            if (isFailing.get()) {
                throw new IllegalStateException("hunter2");
            }
        };
        client.layered("pool").setting("size", Integer.class, 1).follow(size -> call.run());
        Subscription ofNode = shop.node().layered("pool").listen(Watch.key("size"), event -> call.run());
        isFailing.set(true);

        Ended put = shop.run("put", "pool", "size", "2", "--wait");
        Ended other = shop.run("put", "pool", "other", "1", "--wait");
        List<Ended> reports = List.of(shop.run("status"), shop.run("status", "--json"), shop.run("status", "pool"));
        List<Status> own = List.of(client.status(), shop.node().status());
        Ended removed = shop.run("remove", "pool", "size", "--wait");
        isFailing.set(false);
        Ended again = shop.run("put", "pool", "size", "1", "--wait");
        Ended status = shop.run("status", "pool", "--check");
        ofNode.close();

        String reason = "a listener threw java.lang.IllegalStateException";
        assertThat(List.of(put, removed)).allSatisfy(write -> {
            assertThat(write.exitCode()).isEqualTo(1);
            assertThat(write.out()).endsWith("applied by 2 of 3 nodes and 0 of 1 client\n");
            assertThat(write.err())
                    .contains("orders-1", "pool-1 (client)", "size", reason)
                    .doesNotContain("hunter2");
        });
        assertThat(reports)
                .allSatisfy(report -> assertThat(report.out() + report.err())
                        .contains("orders-1", "pool-1", "size@1", reason)
                        .doesNotContain("hunter2"));
        assertThat(own).allSatisfy(one -> {
            assertThat(one.rejectedValues()).hasSize(1);
            assertThat(one.isReady()).isTrue();
            assertThat(one.hasFailed()).isFalse();
            assertThat(one.problem()).isEmpty();
        });
        assertThat(List.of(other, again, status)).map(Ended::exitCode).containsOnly(0);
    }

    @Test
    void shouldFindARejectionAmongQuickCommits() throws IOException {
        Setting<Integer> size = client("quick-1", "quick").layered("quick").setting("size", Integer.class, 1);

        long overwritten = put("quick", "size", "many");
        long bad = put("quick", "size", "more");
        long good = put("quick", "other", "1");

        assertThat(adoption(good).clients().applied()).containsExactly("quick-1");
        assertThat(adoption(overwritten).clients().rejecting()).containsOnlyKeys("quick-1");
        assertThat(adoption(bad).clients().rejecting()).containsOnlyKeys("quick-1");
        assertThat(adoption(bad).isReached()).isFalse();
        assertThat(adoption(bad).applied()).containsExactly("orders-1", "orders-2", "orders-3");
        assertThat(size.get()).isEqualTo(1);
    }

    @Test
    void shouldFindARemovalThatABeanRejectsAndAKeyThatNeedsARestart() throws IOException {
        put("beans", "url", "a");
        Confab client = client("beans-1", "beans");
        ReadPath reads = NodeAccess.CONFAB.get().instance(client).reads();
        LayeredView view = reads.views().of(new Layers(List.of(), List.of("beans", "global")));
        reads.beans().add(new NeedsRestart(List.of(new PendingRestart("beans", "port", "server"))));
        LayeredMap layers = client.layered("beans");
        layers.listen(Watch.namespace(), event -> {
            Failure failure = new Failure("pool", Set.of("url"), Set.of("url"), "it is required");
            reads.settings()
                    .beans()
                    .replace(this, view.present(), layers.get("url").isEmpty() ? List.of(failure) : List.of());
        });

        Ended port = shop.run("put", "beans", "port", "1", "--wait");
        Ended removed = shop.run("remove", "beans", "url", "--wait");

        assertThat(port.exitCode()).isZero();
        assertThat(port.err()).contains("beans-1 (client)", "restart");
        assertThat(removed.exitCode()).isEqualTo(1);
        assertThat(removed.err()).contains("beans-1 (client) rejects it: url", "it is required");
    }

    @Test
    void shouldListRejectionsFirstAndPossibleRestartsLast() throws IOException {
        Confab client = client("urgent-1", "urgent");
        List<PendingRestart> restarts = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            restarts.add(new PendingRestart("urgent", "key" + i, RestartMark.possibly("Spring Boot")));
        }
        restarts.add(new PendingRestart("urgent", "port", "server"));
        NodeAccess.CONFAB.get().instance(client).reads().beans().add(new NeedsRestart(restarts));

        try (Setting<Integer> size = client.layered("urgent").setting("size", Integer.class, 1)) {
            shop.run("put", "urgent", "size", "many", "--wait");

            assertThat(size.get()).isOne();
            assertThat(shop.run("status").out())
                    .containsSubsequence(
                            "rejected by these clients: urgent-1",
                            "port of urgent needs a restart",
                            "key0 of urgent may need a restart",
                            "more, see --json");
        }
    }

    @Test
    void shouldWarnOfAClientWithMorePendingRestartsThanFitIntoItsReport() throws Exception {
        addRestarts(client("few-1", "restarts"), 49);
        addRestarts(client("many-1", "restarts"), 51);

        Ended put = shop.run("put", "restarts", "key50", "1", "--wait");
        Ended unrelated = shop.run("put", "unrelated", "a", "1", "--wait");
        Ended status = shop.run("status", "--check");

        String warning = "these clients may need a restart for more keys than they can report: many-1";
        assertThat(put.err()).contains("warning: " + warning);
        assertThat(put.exitCode()).isZero();
        assertThat(status.out()).contains("note: " + warning);
        assertThat(status.exitCode()).isZero();
        assertThat(get("uptake/restarts")).contains("\"many-1 (client) gave no answer, or only a part");
        assertThat(unrelated.err() + get("uptake/unrelated")).doesNotContain("many-1");
    }

    @Test
    void shouldWaitForTheListenerOfAClient() throws IOException {
        CompletableFuture<Void> release = new CompletableFuture<>();
        client("slow-1", "slow").layered("slow").listen(Watch.namespace(), event -> release.join());
        try {
            long revision = put("slow", "a", "1");
            await().atMost(PATIENCE)
                    .until(() -> shop.node()
                            .awaitApplied(revision, 1, Duration.ofMillis(200))
                            .join()
                            .clients()
                            .pending()
                            .contains("slow-1"));

            Ended ended = shop.run("put", "slow", "a", "1", "--wait=1s");
            release.complete(null);

            assertThat(ended.exitCode()).isEqualTo(3);
            assertThat(ended.err()).contains("not applied yet by these clients: slow-1");
            assertThat(adoption(revision).clients().applied()).containsExactly("slow-1");
        } finally {
            release.complete(null);
        }
    }

    @Test
    void shouldOnlyWarnOfAClientThatStopsReporting() throws IOException {
        client("gone-1", "gone");
        Files.writeString(home.resolve("gone-1"), "a-token-that-no-node-knows-0123456789abcdef");

        Ended ended = shop.run("put", "gone", "a", "1", "--wait");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.out()).endsWith("applied by 3 of 3 nodes and 0 of 1 client\n");
        assertThat(ended.err()).isEqualTo("""
                warning: clients of gone were refused in the last minutes, and may have old values; check their tokens and grants
                warning: these clients have not reported the change, and may be asleep or gone: gone-1
                """);
    }

    @Test
    void shouldNameAClientAmongTheReadersAndLearnItsLayers() throws IOException {
        put("added", "size", "1");
        Confab client = client("users-1", "users", options -> options.layers("users", "added", "global"));
        Setting<Integer> size =
                client.layered("users").withLayers("users", "added", "global").setting("size", Integer.class, 0);
        adoption(put("users", "other", "1"));

        Ended explained = shop.run("explain", "users", "size");

        assertThat(shop.node().usage("added").join().readers()).containsEntry("size", List.of("users-1"));
        assertThat(explained.out()).contains("added");
        assertThat(size.get()).isEqualTo(1);
    }

    @Test
    void shouldPauseARolloutThatOnlyAClientReadsUntilANodeReadsItToo() throws IOException {
        Setting<Integer> size = client("tried-1", "tried").layered("tried").setting("size", Integer.class, 0);
        adoption(put("tried", "size", "1"));

        Ended started = shop.run("rollout", "start", "tried", "size=2", "--steps=1", "--observe=100ms");
        String id = shop.node().rollouts().stream()
                .filter(one -> one.namespaces().contains("tried"))
                .findAny()
                .orElseThrow()
                .id();
        await().atMost(PATIENCE).until(() -> shop.node().rollout(id).status().phase() != RolloutPhase.RUNNING);

        assertThat(started.exitCode()).isZero();
        assertThat(started.out() + started.err())
                .contains("clients get the values only at the promotion: 1 now", "it would pause");
        assertThat(shop.node().rollout(id).status().phase()).isEqualTo(RolloutPhase.PAUSED);
        assertThat(shop.node().rollout(id).status().note())
                .startsWith("only clients read tried size")
                .doesNotContain("tried-1");
        assertThat(size.get()).isEqualTo(1);

        shop.withFollower(ConfabOptions.builder(), node -> {
            Setting<Integer> onNode = node.layered("tried").setting("size", Integer.class, 0);
            await().atMost(PATIENCE)
                    .until(() -> shop.node()
                                    .usage("tried")
                                    .join()
                                    .readers()
                                    .get("size")
                                    .size()
                            == 2);
            assertThat(shop.run("rollout", "resume", id).exitCode()).isZero();
            await().atMost(PATIENCE).until(() -> size.get() == 2 && onNode.get() == 2);
        });
    }

    @Test
    void shouldPromoteARolloutWhoseKeyNoClientReads() throws IOException {
        Setting<Integer> size = client("unread-1", "unread").layered("unread").setting("size", Integer.class, 0);
        adoption(put("unread", "size", "1"));

        String id = shop.node()
                .rollout()
                .put("unread", "other", "1")
                .steps(Step.nodes(1))
                .observe(Duration.ofMillis(100))
                .start()
                .join();

        await().atMost(PATIENCE).until(() -> shop.node().rollout(id).status().phase() == RolloutPhase.PROMOTED);
        assertThat(size.get()).isEqualTo(1);
    }

    @Test
    void shouldShowWhichClientAbortedARolloutAndWhy() throws IOException {
        Setting<Integer> size = client("canary-1", "canaries", ClientOptions::rollouts)
                .layered("canaries")
                .setting("size", Integer.class, 0);
        adoption(put("canaries", "size", "1"));
        String id = shop.node()
                .rollout()
                .put("canaries", "size", "many")
                .steps(Step.nodes(1))
                .start()
                .join();

        String note = shop.node().rollout(id).awaitEnd(PATIENCE).join().note();
        Ended shown = shop.run("rollout", "show", id);

        assertThat(note).contains("is unwell").doesNotContain("canary-1", "size");
        assertThat(shown.out()).containsPattern("canary-1 +token:\\S+ +client-\\w+ +yes +.*size");
        assertThat(size.get()).isEqualTo(1);
    }

    @Test
    void shouldShowALongReasonWhole() throws IOException {
        String check = "c".repeat(Table.CELL_MAX);
        Confab client = client("wordy-1", "wordy", ClientOptions::rollouts);
        Setting<Integer> size = client.layered("wordy").setting("size", Integer.class, 0);
        client.check(check, () -> size.get() == 0);
        String id = shop.node()
                .rollout()
                .put("wordy", "size", "1")
                .steps(Step.nodes(1))
                .start()
                .join();

        shop.node().rollout(id).awaitEnd(PATIENCE).join();

        assertThat(shop.run("rollout", "show", id).out()).contains(check + " failed\n");
    }

    @Test
    void shouldNameACutOffClientAfterAnAbort() throws IOException {
        Confab client = client("lost-1", "lost", ClientOptions::rollouts);
        Setting<Integer> size = client.layered("lost").setting("size", Integer.class, 0);
        String id = shop.node()
                .rollout()
                .put("lost", "size", "1")
                .steps(Step.nodes(1))
                .paused()
                .start()
                .join();
        await().atMost(PATIENCE).until(() -> size.get() == 1);
        Files.writeString(home.resolve("lost-1"), "w".repeat(32));
        await().atMost(PATIENCE)
                .until(() -> !shop.node().rollout(id).evidence().join().silent().isEmpty());

        Ended aborted = shop.run("rollout", "abort", id);

        assertThat(aborted.err()).contains("may still have the candidates: lost-1 (client)");
        assertThat(shop.run("rollout", "show", id, "--json").out()).contains("\"cutOffHolders\":[\"lost-1 (client)\"]");
    }

    @Test
    void shouldNameAClientWithoutAnyKeyWhenSealing() throws IOException {
        client("keyless-1", "keyless/web");
        Path key = Files.writeString(
                home.resolve("key.pub"), TestSealKey.generate().publicPem());

        Ended refused = shop.run("sealing", "set", "keyless", key.toString(), "--yes");
        Ended sealed = shop.run("sealing", "set", "keyless", key.toString(), "--yes", "--force");

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("--force=missing-key", "keyless-1 (client)", "[missing-key]");
        assertThat(sealed.err()).containsPattern("clients read this prefix without any private key; .*: keyless-1");
    }

    private Confab client(String name, String namespace) throws IOException {
        return client(name, namespace, UnaryOperator.identity());
    }

    /** Returns once the cluster has its first report. */
    private Confab client(String name, String namespace, UnaryOperator<ClientOptions> more) throws IOException {
        Path token = Files.copy(Path.of(shop.urlEnvironment().get("CONFAB_TOKEN_FILE")), home.resolve(name));
        ClientOptions options = ClientOptions.of(shop.urlEnvironment().get("CONFAB_URL"), namespace)
                .tokenFile(token);
        Confab client = Confab.start(
                ConfabOptions.builder().node(name).client(more.apply(options)).build());
        clients.add(client);
        long revision = put(namespace, "started", name);
        await().atMost(PATIENCE)
                .until(() -> adoption(revision).clients().applied().contains(name));
        return client.awaitReady(PATIENCE);
    }

    private static void addRestarts(Confab client, int count) {
        List<PendingRestart> restarts = IntStream.range(0, count)
                .mapToObj(i -> new PendingRestart("restarts", "key" + i, "server"))
                .toList();
        NodeAccess.CONFAB.get().instance(client).reads().beans().add(new NeedsRestart(restarts));
    }

    private static String get(String route) throws Exception {
        String token = Files.readString(Path.of(shop.urlEnvironment().get("CONFAB_TOKEN_FILE")));
        URI uri = URI.create(shop.urlEnvironment().get("CONFAB_URL") + "/v1/" + route);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Authorization", "Bearer " + token.strip())
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }

    private static long put(String namespace, String key, String value) {
        return shop.map(namespace).put(key, value).join().revision();
    }

    private static Adoption adoption(long revision) {
        return shop.node().awaitApplied(revision, 1, PATIENCE).join();
    }
}
