package dev.confab.internal.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.replica.Hider;
import dev.confab.internal.usage.HidingSurvey.Finding;
import dev.confab.internal.usage.HidingSurvey.HiddenKey;
import dev.confab.internal.usage.RecentPolls.Poll;
import dev.confab.internal.usage.RecentPolls.Sender;
import dev.confab.model.Token;
import dev.confab.replica.BoundExceededException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes behind a load balancer, in virtual time. */
@Tag("slow")
final class ClientReportsTest {

    private long nowNanos;
    private final ClientReports first = new ClientReports(() -> nowNanos);
    private final ClientReports second = new ClientReports(() -> nowNanos);

    @Test
    void shouldTakeTheHighestCounterOfAnyNode() {
        first.put("ann", "ann", "", report("web", 7, 3));
        pass(Duration.ofSeconds(1));
        first.put("ann", "ann", "", report("web", 7, 1));
        second.put("ann", "ann", "", report("web", 7, 2));

        assertThat(clients()).map(client -> client.finished().revision()).containsExactly(3L);
    }

    @Test
    void shouldNameEachClientsToken() {
        first.put("ann", "ann", "abc", report("web", 7, 3));

        assertThat(clients()).map(KnownClient::tokenId).containsExactly("abc");
    }

    @Test
    void shouldLetAGoodbyeBeatReportsOnOtherNodesAndLateOnes() {
        first.put("ann", "ann", "", report("web", 7, 1));
        second.put("ann", "ann", "", report("web", 7, 1).asGoodbye());
        second.put("ann", "ann", "", report("web", 7, 2));

        assertThat(clients()).isEmpty();
    }

    @Test
    void shouldLetNoPrincipalReplaceOrEndTheReportOfAnother() {
        first.put("ann", "ann", "", report("web", 7, 1));
        first.put("bob", "bob", "", report("web", 7, 9));
        second.put("eve", "eve", "", report("web", 7, 1).asGoodbye());

        assertThat(clients()).map(KnownClient::principal).containsExactlyInAnyOrder("ann", "bob");
        assertThat(clients()).map(KnownClient::name).doesNotHaveDuplicates();
    }

    @Test
    void shouldCallAClientSilentAndThenForgetIt() {
        first.put("ann", "ann", "", report("web", 7, 1));

        pass(ClientReports.SILENT_AFTER.plusSeconds(1));
        assertThat(clients()).map(KnownClient::isSilent).containsExactly(true);
        pass(ClientReports.KEPT_MAX);
        assertThat(first.isEmpty()).isTrue();
    }

    @Test
    void shouldLeaveOutASilentClientThatHasStartedAgain() {
        first.put("ann", "ann", "", report("web", 7, 1));
        pass(ClientReports.SILENT_AFTER.plusSeconds(1));
        second.put("ann", "ann", "", report("web", 8, 1));

        assertThat(clients()).map(KnownClient::isSilent).containsExactly(false);
    }

    @Test
    void shouldKeepRoomForOthersAndForUpdatesIfOnePrincipalIsFull() {
        assertThatThrownBy(() -> fill("ann"))
                .isInstanceOf(BoundExceededException.class)
                .hasMessageContaining("own token");
        int held = first.all().size();

        first.put("ann", "ann", "", report("web", 0, 2));
        first.put("bob", "bob", "", report("mail", 0, 1));

        assertThat(held).isBetween(5_000, 5_300);
        assertThat(first.all()).hasSize(held + 1);
    }

    @Test
    void shouldRefuseBeyondTheNodesLimitUntilClientsAreSilent() {
        for (String principal : List.of("a", "b", "c", "d")) {
            assertThatThrownBy(() -> fill(principal)).hasMessageContaining("own token");
        }
        assertThatThrownBy(() -> fill("e")).hasMessageContaining("more nodes");

        pass(ClientReports.SILENT_AFTER.plusSeconds(1));

        assertThatThrownBy(() -> fill("f")).hasMessageContaining("own token");
    }

    @Test
    void shouldMakeRoomOnAFullNodeAtTheCostOfTheLargestPrincipal() {
        for (String principal : List.of("a", "b", "c", "d", "e")) {
            assertThatThrownBy(() -> fill(principal)).isInstanceOf(BoundExceededException.class);
        }

        LongStream.range(0, 10).forEach(id -> first.put("ann", "ann", "", report("mail", id, 1)));

        assertThat(first.all())
                .filteredOn(held -> held.principal().equals("ann"))
                .hasSize(10);
    }

    @Test
    void shouldCountALargeSummaryForEachClientThatSendsIt() {
        ClientReport like = report("web", 0, 1);
        List<RejectedRevision> rejected =
                Collections.nCopies(RejectedRevision.COUNT_MAX, new RejectedRevision(1, "a", "x".repeat(400)));
        ByteBuffer summary = new ClientSummary(
                        "",
                        List.of("prod", "global"),
                        rejected,
                        List.of(),
                        false,
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        "")
                .encode();

        assertThatThrownBy(() -> fill("ann", like.withParts(summary, like.keys())))
                .isInstanceOf(BoundExceededException.class);

        assertThat(first.all().size() * summary.capacity()).isLessThan(ClientReports.PRINCIPAL_BYTES_MAX);
    }

    @ParameterizedTest
    @CsvSource({"0, 5000", "50, 90"})
    void shouldKeepAFleetThatFitsAlsoDuringARollout(int rejections, int clients) {
        Random random = new Random(1);
        for (int counter = 1; counter <= 2; counter++) {
            for (int id = 0; id < clients; id++) {
                byte[] findings = new byte[counter == 1 ? 14 : 200];
                random.nextBytes(findings);
                ClientReport like = report("web", id, counter);
                ClientReport sent = like.withParts(summary(rejections, findings), like.keys());

                first.put("ann", "ann", "", sent);

                if (id == 0) {
                    assertThat(first.all()).map(ClientReports.Held::report).contains(sent);
                }
            }
        }
        assertThat(first.all()).hasSize(clients);
    }

    @Test
    void shouldPassOnTheSummaryOfEqualParticipantsOnce() {
        ByteBuffer summary = summary(50, new byte[14]);
        for (int id = 0; id < 50; id++) {
            ClientReport like = report("web", id, 1);
            first.put("ann", "ann", "", like.withParts(summary, like.keys()));
        }

        byte[] answer = ClientAnswers.encode(
                new ClientAnswers.Answer(first.all(), List.of(), List.of()), Set.of(), Question.Detail.SUMMARY);

        assertThat(answer).hasSizeLessThan(2 * summary.capacity());
    }

    @Test
    void shouldCountLargeFindings() {
        ClientReport like = report("web", 0, 1);

        assertThatThrownBy(() -> fill("ann", like.withParts(summary(0, new byte[100_000]), like.keys())))
                .isInstanceOf(BoundExceededException.class);

        assertThat(first.all()).hasSize(20);
    }

    @Test
    void shouldTakeAGoodbyeFromAFullPrincipal() {
        for (int length = 1; length < 100; length += 20) { // each leaves another remainder
            Hider hider = new Hider(Hider.Kind.PROPERTY_SOURCE, "A".repeat(length));
            Finding finding = new Finding(List.of(new HiddenKey("prod", "size", hider)), List.of(), Set.of());
            ClientReport like = report("web", 0, 1)
                    .withParts(summary(0, new byte[14]), new ClientKeys(List.of(), finding).encode());
            String principal = "p" + length;
            assertThatThrownBy(() -> fill(principal, like)).hasMessageContaining("own token");

            assertThatNoException().isThrownBy(() -> first.put(principal, principal, "", like.asGoodbye()));

            pass(ClientReports.KEPT_MAX.plusSeconds(1));
        }
    }

    @Test
    void shouldKeepTheReportsOfAnotherTenantBesideThoseOfManySmallPrincipals() {
        LongStream.range(0, 1_000).forEach(id -> first.put("globex", "bob", "", report("mail", id, 1)));

        assertThatThrownBy(() -> LongStream.range(0, 30_000)
                        .forEach(id -> first.put("acme", "app-" + id % 100, "", report("web", id, 1))))
                .hasMessageContaining("more nodes");
        first.put("globex", "bob", "", report("mail", 1_000, 1));

        assertThat(first.all())
                .filteredOn(held -> held.principal().equals("bob"))
                .hasSize(1_001);
    }

    @Test
    void shouldForgetThePollsOfTheTenantThatHasMost() {
        RecentPolls polls = new RecentPolls(() -> nowNanos);
        polls.put(new Sender("globex", "mail"), "globex", "bob");

        IntStream.range(0, RecentPolls.CLIENTS_MAX)
                .forEach(i -> polls.put(new Sender("acme", "web-" + i), "acme", "app-" + i));

        assertThat(polls.all())
                .hasSize(RecentPolls.CLIENTS_MAX)
                .anyMatch(poll -> poll.principal().equals("bob"));
    }

    @Test
    void shouldPassOnTheLastPollsOfABoundedNumberOfClients() {
        RecentPolls polls = new RecentPolls(() -> nowNanos);
        IntStream.rangeClosed(0, RecentPolls.CLIENTS_MAX).forEach(i -> {
            polls.put(new Sender("prod", "web-" + i), "prod", "ann");
            polls.put(new Sender("prod", "refused-" + i), "", "");
        });
        assertThat(polls.all()).hasSize(RecentPolls.CLIENTS_MAX + RecentPolls.REFUSED_MAX);

        pass(ClientReports.SILENT_AFTER);
        polls.put(new Sender("prod", "web-1"), "prod", "ann");
        pass(Duration.ofSeconds(1));

        byte[] answer = ClientAnswers.encode(
                new ClientAnswers.Answer(List.of(), List.of(), polls.all()), Set.of(), Question.Detail.SUMMARY);
        assertThat(ClientAnswers.decode(answer).polls())
                .containsExactly(new Poll(new Sender("prod", "web-1"), "ann", Duration.ofSeconds(1)));
    }

    private static ByteBuffer summary(int rejections, byte[] findings) {
        return new ClientSummary(
                        "orders",
                        List.of("prod/orders", "prod", "global"),
                        Collections.nCopies(rejections, new RejectedRevision(1, "a", "x".repeat(400))),
                        List.of(),
                        false,
                        "0.10.0",
                        Optional.of(List.of()),
                        Optional.of(new Participation(
                                true, NodeMetadata.of(Map.of("application", "orders")), ByteBuffer.wrap(findings))),
                        "")
                .encode();
    }

    @Test
    void shouldTakeEachHiddenKeyOnce() {
        List<HiddenKey> hidden = Stream.of("A", "B")
                .map(name -> new HiddenKey("prod", "size", new Hider(Hider.Kind.PROPERTY_SOURCE, name)))
                .toList();
        ByteBuffer keys = new ClientKeys(List.of(), new Finding(hidden, List.of(), Set.of())).encode();
        ClientReport like = report("web", 7, 1);

        first.put("ann", "ann", "", like.withParts(like.summary(), keys));

        assertThat(clients().get(0).hidden(key -> true)).containsExactly(hidden.get(0));
    }

    @Test
    void shouldRefuseAReportThatIsCutOrTooLarge() {
        byte[] whole = report("web", 7, 1).encode();

        assertThat(ClientReport.decode(whole)).isEqualTo(report("web", 7, 1));
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatIllegalArgumentException().isThrownBy(() -> ClientReport.decode(cut));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClientReport.decode(Arrays.copyOf(whole, ClientReport.BYTES_MAX + 1)));
    }

    @Test
    void shouldIgnoreWhatAClientSaysOfOtherNamespaces() {
        ClientSummary summary = new ClientSummary(
                "",
                List.of("prod", "global"),
                List.of(),
                List.of(new PendingRestart("other", "a", "b")),
                false,
                "",
                Optional.empty(),
                Optional.empty(),
                "");

        assertThat(ClientSummary.decode(summary.encode()).restarts()).isEmpty();
    }

    private void fill(String principal) {
        fill(principal, report("web", 0, 1));
    }

    private void fill(String principal, ClientReport like) {
        LongStream.range(0, 10_000)
                .forEach(id -> first.put(
                        principal,
                        principal,
                        "",
                        new ClientReport(
                                id, 1, like.name(), like.received(), like.finished(), like.summary(), like.keys())));
    }

    private List<KnownClient> clients() {
        return ClientAnswers.merge(Stream.of(first, second)
                .map(node -> ClientAnswers.encode(
                        new ClientAnswers.Answer(node.all(), List.of(), List.of()),
                        Set.of("prod"),
                        Question.Detail.WITH_KEYS))
                .flatMap(answer -> ClientAnswers.decode(answer).reports().stream())
                .toList());
    }

    private void pass(Duration time) {
        nowNanos += time.toNanos();
    }

    /** Its revision is its counter. */
    private static ClientReport report(String name, long id, long counter) {
        Token position = new Token(1, 1, 1, counter);
        ClientSummary summary = new ClientSummary(
                "", List.of("prod", "global"), List.of(), List.of(), false, "", Optional.empty(), Optional.empty(), "");
        return new ClientReport(
                id, counter, PeerId.of(name), position, position, summary.encode(), ClientKeys.NONE.encode());
    }
}
