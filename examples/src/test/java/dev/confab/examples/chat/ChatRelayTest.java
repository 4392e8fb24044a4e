package dev.confab.examples.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Transaction;
import dev.confab.access.Right;
import dev.confab.examples.ChildJvm;
import dev.confab.fixtures.FreePorts;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryRange;
import dev.confab.http.HttpApi;
import dev.confab.model.Token;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ChatRelayTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String ORDERS = "prod/orders";
    private static final String VALUE = "a-private-value";
    private static final String TOKEN = "t".repeat(32);
    private static final String TENANT_TOKEN = "u".repeat(32);

    private final String listen = FreePorts.address();
    private final String api = FreePorts.address();
    private final List<Long> pauses = new ArrayList<>();

    @TempDir
    Path home;

    private Path token;
    private Path webhook;
    private Path cursor;
    private MockChat chat;
    private Confab confab;
    private ChatRelay relay;

    @BeforeEach
    void start() throws Exception {
        chat = new MockChat();
        token = Files.writeString(home.resolve("token"), TOKEN + "\n");
        webhook = Files.writeString(home.resolve("webhook"), chat.address() + "\n");
        cursor = home.resolve("cursor");
        Files.writeString(home.resolve("all"), TOKEN);
        Files.writeString(home.resolve("tenant"), TENANT_TOKEN);
        startNode(options("data"));
        put("old");
        relay = newRelay();
        relay.catchUp();
    }

    @AfterEach
    void stop() {
        confab.close();
        chat.close();
        assertThat(chat.messages)
                .allSatisfy(message -> assertThat(message.text("text"))
                        .hasSizeBetween(1, 4_000)
                        .doesNotContain(VALUE, TOKEN, MockChat.SECRET, "<", ">"));
    }

    @Test
    void shouldPostChangesProposalsAndAbortedRolloutsOnce() throws Exception {
        Author bob = confab.as("bob");
        bob.transaction()
                .put(ORDERS, "api-secret", "")
                .remove(ORDERS, "old")
                .because("[console 1ckp354] OPS-1")
                .commit()
                .join();
        bob.transaction()
                .put("proposals/prod", "proposal-a1-secret", VALUE, Duration.ofDays(7))
                .commit()
                .join();
        bob.transaction()
                .remove("proposals/prod", "proposal-a1-secret")
                .because("withdrawn")
                .commit()
                .join();
        bob.map("proposals/prod").put("proposal-a1-claim", VALUE).join();
        String id = bob.rollout()
                .put(ORDERS, "pool", VALUE)
                .to(Audience.requests())
                .steps(Step.percent(10))
                .paused()
                .start()
                .join();
        bob.rollout(id).abort("INC-9").join();

        relay.catchUp();
        relay.catchUp();

        assertThat(chat.lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith(": bob removed old in prod/orders, set api-secret in prod/orders (OPS-1)"),
                        line -> assertThat(line).endsWith(": bob opened proposal a1 for prod"),
                        line -> assertThat(line).endsWith(": bob closed proposal a1 for prod (withdrawn)"),
                        line -> assertThat(line)
                                .contains(": rollout " + id + " was aborted in prod/orders (", "by bob: INC-9"));
    }

    @Test
    void shouldNotQuoteTheValueForWhichAnApplicationAbortedARollout() throws Exception {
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
            confab.rollout(id).awaitEnd(PATIENCE).join();

            relay.catchUp();

            assertThat(chat.lines())
                    .singleElement()
                    .asString()
                    .contains(": rollout " + id + " was aborted in prod/orders (", "pool")
                    .doesNotContain(VALUE, "another-value");
            assertThat(pool.get()).isEqualTo(5);
        }
    }

    @Test
    void shouldMissNothingAcrossPagesAndOutagesOfTheChat() throws Exception {
        List<String> expected = putMany("key", 2 * HistoryClient.PAGE_COMMITS + 1);
        chat.statuses.addAll(List.of(200, 429, 429, 503, MockChat.NO_ANSWER));

        assertFails("the chat answered 429");
        chat.retryAfter = "999999";
        assertFails("the chat answered 429");
        assertFails("the chat answered 503");
        assertFails("could not post");
        newRelay().catchUp();

        assertThat(chat.lines()).isEqualTo(expected);
        assertThat(pauses).startsWith(1L, 30L, 3_600L, 1L);
    }

    @Test
    void shouldOutlastAnOutageOfTheNodeAsAProgram() throws Exception {
        String expected = put("key");
        confab.close();
        List<String> arguments = List.of("http://" + api, token.toString(), webhook.toString(), cursor.toString());

        try (ChildJvm program =
                ChildJvm.start(ChatRelay.class, List.of("-XX:TieredStopAtLevel=1"), arguments, line -> {}, () -> {})) {
            await().atMost(PATIENCE).until(() -> program.err().toString().contains("no answer from the node"));
            startNode(options("data"));

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(chat.lines()).containsExactly(expected));
            assertThat(program.out() + " " + program.err()).doesNotContain(VALUE, TOKEN, MockChat.SECRET);
        }
    }

    @Test
    void shouldNameTheRevisionsThatWereCompacted() throws Exception {
        long first = Cursor.load(cursor).revision() + 1;
        confab.close();
        startNode(options("data").history(HistoryOptions.DEFAULT.bytes(64 * 1024)));
        await().atMost(PATIENCE).until(() -> {
            confab.map(ORDERS).put("large", VALUE.repeat(1_000)).join();
            return confab.audit(HistoryRange.last(1).upTo(first + 1)).entries().isEmpty();
        });
        String newest = put("key");

        relay.catchUp();

        assertThat(chat.lines()).endsWith(newest).first().asString().startsWith("Revisions " + first + " to ");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void shouldPostTheRevisionsThatRepeatAfterARestore(int newCommits) throws Exception {
        String id = confab.rollout()
                .put(ORDERS, "pool", VALUE)
                .to(Audience.nodes())
                .steps(Step.nodes(1))
                .paused()
                .start()
                .join();
        Path backup = home.resolve("backup");
        confab.backup(backup);
        putMany("lost", 5);
        relay.catchUp();
        Token oldHead = confab.token();
        chat.messages.clear();
        confab.close();
        Confab.restore(options("restored").build(), backup);
        startNode(options("restored"));
        List<String> expected = putMany("new", newCommits);

        relay.catchUp();
        relay.catchUp();

        assertThat(chat.lines())
                .containsSequence(expected)
                .doesNotHaveDuplicates()
                .anyMatch(line -> line.contains("rollout " + id + " was aborted"))
                .noneMatch(line -> line.contains("missing"));
        assertThat(chat.lines().get(0)).startsWith("The cluster was restored");
        assertThatThrownBy(() -> newClient().readBack(oldHead, commit -> true)).hasMessageContaining("epoch");
    }

    @Test
    void shouldEscapeAndCutWhatUsersWrote() throws Exception {
        confab.as("<@U1>")
                .transaction()
                .put(ORDERS, "<!channel>", VALUE)
                .because("\"\\ &lt;\n<http://a.invalid|b>\u2028\u202e.")
                .commit()
                .join();
        Transaction large = confab.transaction().because("&".repeat(1_000));
        IntStream.range(0, 8).forEach(i -> large.put(ORDERS, "k" + i, VALUE.repeat(5_000)));
        large.commit().join();

        relay.catchUp();

        assertThat(chat.lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .endsWith(
                                        "&lt;@U1&gt; set &lt;!channel&gt; in prod/orders (\"\\ &amp;lt; &lt;http://a.invalid|b&gt;  .)"),
                        line -> assertThat(line).contains("and 3 more").endsWith("&amp;..."));
        assertThat(chat.messages.get(0).text("mrkdwn")).isEqualTo("false");
    }

    @Test
    void shouldExplainBadFilesWithoutQuotingThem() throws Exception {
        Files.writeString(webhook, chat.address() + " oops");
        assertFails("a file with one URL");
        Files.writeString(webhook, chat.address() + "\r\n");
        put("key");
        Files.writeString(cursor, "");
        assertFails("delete it");
        Files.delete(cursor);
        relay.catchUp();
        Files.writeString(token, TOKEN + "\n" + TOKEN);
        assertFails("expected one token");
        Files.writeString(token, TENANT_TOKEN);
        relay = newRelay();
        assertFails("READ");
    }

    private void assertFails(String message) {
        assertThatThrownBy(relay::catchUp)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message)
                .hasMessageNotContainingAny(VALUE, TOKEN, MockChat.SECRET);
    }

    /** Returns the line that the chat should get. */
    private String put(String key) {
        long revision = confab.as("alice").map(ORDERS).put(key, VALUE).join().revision();
        return "Revision " + revision + ": alice set " + key + " in " + ORDERS;
    }

    private List<String> putMany(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> put(prefix + i)).toList();
    }

    private ChatRelay newRelay() {
        return new ChatRelay(newClient(), new Webhook(webhook, pauses::add), cursor);
    }

    private HistoryClient newClient() {
        return new HistoryClient(URI.create("http://" + api), token, "proposals");
    }

    private void startNode(ConfabOptions.Builder options) {
        confab = Confab.start(options.build()).awaitReady(PATIENCE);
    }

    private ConfabOptions.Builder options(String directory) {
        return ConfabOptions.builder()
                .node("voter")
                .listen(listen)
                .seeds(listen)
                .dataDirectory(home.resolve(directory))
                .httpApi(HttpApi.on(api)
                        .token("chat", home.resolve("all"), Right.READ, "*")
                        .token("tenant", home.resolve("tenant"), Right.READ, "prod"));
    }
}
