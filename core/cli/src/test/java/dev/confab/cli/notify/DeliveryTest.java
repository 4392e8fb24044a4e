package dev.confab.cli.notify;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.json.Json;
import dev.confab.internal.proxy.ProxySettings;
import dev.confab.model.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DeliveryTest {

    private static final int PAUSES_MAX = 20;

    private final List<Long> pauses = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path home;

    private MockReceiver receiver;
    private Path file;

    @BeforeEach
    void start() throws IOException {
        receiver = new MockReceiver();
        file = Files.writeString(home.resolve("webhook"), receiver.url() + "\n");
    }

    @AfterEach
    void stop() {
        receiver.close();
        assertThat(warnings).noneMatch(warning -> warning.contains(MockReceiver.SECRET));
    }

    @Test
    void shouldGoByTheStatusIfTheRestOfTheAnswerIsLost() throws InterruptedException {
        receiver.breaksOffAfterStatus = true;

        delivery(Format.JSON).deliver(event("a"));

        assertThat(receiver.posts).hasSize(1);
    }

    @Test
    void shouldBackOffUpToAMinuteAndKeepTheId() throws InterruptedException {
        receiver.statuses.addAll(List.of(500, 503, 404, 401, 403, 410, 302, 307));

        delivery(Format.JSON).deliver(event("a"));

        assertThat(pauses).containsExactly(0L, 1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(receiver.posts).hasSize(9).allSatisfy(post -> {
            assertThat(post.target().toString()).doesNotContain("moved");
            assertThat(post.headers().getFirst("Idempotency-Key"))
                    .isEqualTo(post.json().text("id"))
                    .isEqualTo(event("a").id());
        });
        assertThat(warnings).last().asString().contains("307; redirects are not followed");
    }

    @Test
    void shouldObeyRetryAfterUpToAnHour() throws InterruptedException {
        String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                ZonedDateTime.now(ZoneOffset.UTC).plusDays(1));
        for (String header : List.of("30", "999999", date, "soon", "-5")) {
            receiver.retryAfter = header;
            receiver.statuses.add(429);
            delivery(Format.JSON).deliver(event("a"));
        }

        assertThat(pauses).filteredOn(seconds -> seconds > 0).containsExactly(30L, 3_600L, 3_600L, 1L, 1L);
    }

    @Test
    void shouldWaitAtMostAMinuteForAChat() throws InterruptedException {
        receiver.retryAfter = "1500";
        receiver.statuses.add(429);

        delivery(Format.CHAT).deliver(event("a"));

        assertThat(pauses).containsExactly(0L, 60L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CHAT | 200 | {"errcode": 40008}               | 200 with errcode 40008; a chat that does not take Slack's format
            JSON | 200 | {"errcode": -1}                  | 200 with errcode -1; a chat needs
            CHAT | 202 | {"errcode": 0, "code": "19002"}  | 202 with code 19002;
            CHAT | 200 | {"code": "T0-B0-webhooksecret"}  | 200 with a non-zero code;
            CHAT | 410 | channel_is_archived              | 410 with channel_is_archived; retrying
            CHAT | 404 | webhooksecret                    | 404; check the URL
            CHAT | 401 | hunter                           | 401; check the URL
            CHAT | 404 | two words                        | 404; check the URL
            """)
    void shouldSayWhyAPostWasRefusedAndRepeatIt(Format format, int status, String body, String why) throws Exception {
        Files.writeString(file, receiver.url().replace("//", "//ann:hunter@"));
        receiver.statuses.add(status);
        receiver.bodies.add(body);

        delivery(format).deliver(event("a"));

        assertThat(receiver.posts).hasSize(2);
        assertThat(warnings).singleElement().asString().contains("the webhook answered " + why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CHAT | ok
            CHAT | ''
            CHAT | [1]
            CHAT | {"errcode": 0, "code": 200}
            CHAT | {"errcode": null, "data": {"code": 7}}
            JSON | {"code": 7}
            """)
    void shouldTakeAnAnswerWithoutAnErrorForADelivery(Format format, String body) throws InterruptedException {
        receiver.bodies.add(body);

        delivery(format).deliver(event("a"));

        assertThat(receiver.posts).hasSize(1);
    }

    @Test
    void shouldOfferANoticeAfterErrorCodesAndGoOnOnlyIfThatIsTaken() throws InterruptedException {
        receiver.bodies.addAll(Collections.nCopies(Delivery.REFUSALS_MAX + 2, "{\"errcode\": 1}"));

        delivery(Format.JSON).deliver(event("a"));

        assertThat(receiver.accepted("type"))
                .containsExactly("change", "change", "change", "refused", "change", "refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https:~/a.invalid", "HTTP:~a.invalid", "app:~/a", "www1~.a.invalid", "a.~test/b"})
    void shouldBreakUpWhatMattermostLinks(String broken) {
        assertThat(Format.CHAT.body(event(broken.replace("~", ""))))
                .contains(Json.write(broken.replace('~', '\u200b')));
    }

    @Test
    void shouldPostANoticeInPlaceOfAnEventThatIsRefusedForGood() throws InterruptedException {
        receiver.isRefused = body -> body.contains("poison");
        Delivery delivery = delivery(Format.JSON);

        delivery.deliver(event("poison"));
        delivery.deliver(event("next"));

        assertThat(receiver.accepted("type")).containsExactly("refused", "change");
        assertThat(receiver.accepted().get(0).text("event"))
                .isEqualTo(event("poison").id());
        assertThat(receiver.posts).hasSize(Delivery.REFUSALS_MAX + 2);
        assertThat(warnings).last().asString().startsWith("skipped the event");
    }

    @Test
    void shouldSkipNothingIfTheReceiverRefusesEverything() throws InterruptedException {
        receiver.statuses.addAll(Collections.nCopies(Delivery.REFUSALS_MAX + 5, 400));

        delivery(Format.JSON).deliver(event("a"));

        assertThat(receiver.accepted("type")).containsExactly("change");
        assertThat(warnings).allMatch(warning -> warning.contains("400; a chat needs --format chat"));
    }

    @Test
    void shouldKeepWhatUsersWroteAsTextInAChat() throws InterruptedException {
        Delivery delivery = delivery(Format.CHAT);

        delivery.deliver(event("<!channel> @here \"\\ &lt;\n<http://a.invalid|b> [c](www.d)\u2028\u202e."));
        delivery.deliver(event("&".repeat(1_000)));

        assertThat(receiver.accepted("text").get(0).replace('\u200b', '~'))
                .isEqualTo("&lt;!channel&gt; @~here \"\\ &amp;lt; &lt;http:~//a.invalid|b&gt; [c]~(www~.d)  .");
        assertThat(receiver.accepted("text").get(1)).hasSizeLessThan(4_000).endsWith("&amp;...");
        assertThat(receiver.accepted().get(0).members())
                .containsAllEntriesOf(Map.of("mrkdwn", false, "parse", "none", "unfurl_links", false));
        assertThat(pauses).containsExactly(0L, 1L);
    }

    @Test
    void shouldSendALoginAsAHeaderThroughTheProxyOfTheEnvironment() throws Exception {
        Files.writeString(file, "http://ann:p%40ss+@hooks.invalid/" + MockReceiver.SECRET);

        delivery(Format.JSON, Map.of("HTTP_PROXY", "http://127.0.0.1:" + receiver.port))
                .deliver(event("a"));

        assertThat(receiver.posts).singleElement().satisfies(post -> {
            assertThat(post.target()).hasToString("http://hooks.invalid/" + MockReceiver.SECRET);
            assertThat(post.headers().getFirst("Authorization"))
                    .isEqualTo("Basic " + Base64.getEncoder().encodeToString("ann:p@ss+".getBytes(UTF_8)));
        });
    }

    @Test
    void shouldNotSendAUrlOfThisMachineToAProxy() throws Exception {
        try (MockReceiver proxy = new MockReceiver()) {
            delivery(Format.JSON, Map.of("HTTP_PROXY", "http://127.0.0.1:" + proxy.port))
                    .deliver(event("a"));

            assertThat(proxy.posts).isEmpty();
        }
    }

    @Test
    void shouldTakeAReplacedUrlWithTheNextAttempt() throws Exception {
        Delivery delivery = new Delivery(webhook(Map.of()), Format.JSON, warnings::add, time -> {
            record(time);
            try {
                Files.writeString(file, time.isZero() ? "" : receiver.url() + "-new");
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });

        delivery.deliver(event("a"));

        assertThat(warnings).singleElement().asString().contains("expected one line");
        assertThat(receiver.posts.get(0).target().toString()).endsWith("-new");
    }

    @Test
    void shouldReadTheFileAsPeopleSaveIt() throws IOException {
        String text = "# the team's channel\r\n\r\n  " + receiver.url() + " \r\n\r\n";
        for (byte[] bytes : List.of(("\ufeff" + text).getBytes(UTF_8), text.getBytes(UTF_16))) {
            Files.write(file, bytes);

            assertThat(WebhookUrl.in(file.toString(), false).get().uri()).hasToString(receiver.url());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "https://a.invalid/SECRET oops",
                "\"https://a.invalid/SECRET\"",
                "https://a.invalid/SECRET\nhttps://b.invalid/SECRET",
                "a.invalid/SECRET",
                "file:///SECRET",
                "https://a.invalid:99999/SECRET",
                "https://a.invalid/SECRET%zz",
                "https://a.invalid/SECRET#x",
                "https://ann:SECRET%zz@a.invalid/",
                "https://ann:SECRET/x@a.invalid/",
                "http://a.invalid/SECRET",
                "http://127.0.0.1:x@a.invalid/SECRET"
            })
    void shouldExplainABadFileWithoutQuotingIt(String text) throws IOException {
        Files.writeString(file, text);

        assertThatThrownBy(() -> WebhookUrl.in(file.toString(), false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasNoCause()
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("SECRET");
    }

    @Test
    void shouldRefuseAUrlInPlaceOfTheFileAndAFileThatIsTooLarge() throws IOException {
        Files.writeString(file, receiver.url() + "x".repeat(WebhookUrl.FILE_BYTES_MAX));

        assertThatThrownBy(() -> WebhookUrl.in(file.toString(), false)).hasMessageContaining("more than");
        assertThatThrownBy(() -> WebhookUrl.in(receiver.url(), false))
                .hasMessageContaining("put it into a file")
                .hasMessageNotContaining(MockReceiver.SECRET);
    }

    private static Event event(String summary) {
        Position position = Position.of("shop", "prod/acme", new Token(1, 1, 1, 7));
        return new Event(Event.Type.CHANGE, position, summary, summary, Map.of());
    }

    private Delivery delivery(Format format) {
        return delivery(format, Map.of());
    }

    private Delivery delivery(Format format, Map<String, String> environment) {
        return new Delivery(webhook(environment), format, warnings::add, this::record);
    }

    private Webhook webhook(Map<String, String> environment) {
        return new Webhook(
                WebhookUrl.in(file.toString(), true),
                new ProxySettings(environment, new Properties()),
                Duration.ofMinutes(1));
    }

    private void record(Duration pause) {
        pauses.add(pause.toSeconds());
        assertThat(pauses).as("%s", warnings).hasSizeLessThan(PAUSES_MAX);
    }
}
