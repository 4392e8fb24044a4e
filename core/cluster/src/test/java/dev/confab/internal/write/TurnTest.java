package dev.confab.internal.write;

import static dev.confab.internal.write.TestWriters.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.findings.Force;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seals;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Condition;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.InvalidValueException;
import dev.confab.model.Limit;
import dev.confab.model.LimitExceededException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import dev.confab.testing.TestSealKey;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who waits for a write that has a turn, and for how long. */
@Tag("slow")
final class TurnTest {

    private static final Requester APPLICATION = new Requester("alice", "");
    private static final Requester REQUEST = requester(BearerToken.NONE, Requester.Origin.REQUEST);

    private final TestWriters cluster = new TestWriters();
    private final TestWriters.Path node = cluster.start(Keyring.EMPTY);
    private final TestWriters.Path other = cluster.start(Keyring.EMPTY);
    private final CompletableFuture<Void> goOn = new CompletableFuture<>();

    @BeforeEach
    void catchUp() {
        node.write(put("first")).join();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldHoldUpAllLaterWritesOfTheApplicationInTheirOrder() {
        CompletableFuture<Outcome> turn = slowTurn(APPLICATION, "a");
        List<CompletableFuture<Outcome>> later = List.of(write(APPLICATION, "b"), write(APPLICATION, "c"));
        write(REQUEST, "d").join();

        assertThat(later).noneMatch(CompletableFuture::isDone);
        goOn.complete(null);

        assertInOrder(turn, later.get(0), later.get(1));
    }

    @Test
    void shouldCheckAWriteByWhatAForcedOneBeforeItHasWritten() {
        CompletableFuture<Void> gate = node.hold();
        CompletableFuture<Outcome> list = node.force(putKey("hosts[0]"));
        CompletableFuture<Outcome> text = node.write(putKey("hosts"));
        gate.complete(null);

        assertThat(list).succeedsWithin(LONG);
        assertThat(text).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(BreakingWriteException.class);
    }

    private static Command putKey(String key) {
        return new Command.Update(List.of(), List.of(new Operation.Put("a", key, "x")), false);
    }

    @Test
    void shouldHoldUpOnlyRequestsInItsOwnNamespaces() {
        CompletableFuture<Outcome> turn = slowTurn(REQUEST, "a");
        CompletableFuture<Outcome> same = write(REQUEST, "a");
        CompletableFuture<Outcome> both = node.writes.write(REQUEST, put("a", "b"), LONG);

        assertThat(write(REQUEST, "b")).succeedsWithin(LONG);
        assertThat(write(APPLICATION, "b")).succeedsWithin(LONG);

        assertThat(List.of(same, both)).noneMatch(CompletableFuture::isDone);
        goOn.complete(null);
        assertInOrder(turn, same);
        assertInOrder(turn, both);
    }

    @Test
    void shouldHoldUpRequestsBelowAPrefixThatItSeals() {
        Command seal = Seals.seal("acme", TestSealKey.generate().publicKey().toRaw());
        CompletableFuture<Outcome> turn = inTurn(REQUEST, seal, held -> goOn.thenCompose(done -> held.write(seal)));
        CompletableFuture<Outcome> below = write(REQUEST, "acme/app");
        write(REQUEST, "acme-two").join();

        goOn.complete(null);

        assertInOrder(turn, below);
    }

    @Test
    void shouldHoldUpOnlyItsOwnTokenWhileThatWaitsForItsProvider() {
        Requester user = requester(new BearerToken("user"), Requester.Origin.APPLICATION);
        node.pendingTokens = Set.of(user.token());
        CompletableFuture<Outcome> turn = inTurn(user, put("a"), held -> held.write(put("a")));
        CompletableFuture<Outcome> ofUser = write(user, "b");

        tickUntil(write(APPLICATION, "a")).join();
        tickUntil(write(REQUEST, "a")).join();
        Requester known = requester(new BearerToken("known"), Requester.Origin.APPLICATION);
        tickUntil(inTurn(known, put("a"), held -> held.write(put("a")))).join();

        assertThat(List.of(turn, ofUser)).noneMatch(CompletableFuture::isDone);
        node.pendingTokens = Set.of();
        assertInOrder(turn, tickUntil(ofUser));
    }

    @Test
    void shouldSyncBehindTheWritesOfItsTokenAndHoldUpAllOnceThatIsVerified() {
        Requester user = requester(new BearerToken("user"), Requester.Origin.APPLICATION);
        node.pendingTokens = Set.of(user.token());
        CompletableFuture<Outcome> earlier = write(user, "a");
        CompletableFuture<Outcome> synced = inTurn(
                user,
                put("a"),
                turn -> turn.sync()
                        .thenApply(done ->
                                new Outcome.Unchanged(node.replica.state().revision())));
        CompletableFuture<Outcome> next = slowTurn(user, "a");
        tickUntil(write(APPLICATION, "b")).join();

        node.pendingTokens = Set.of();

        assertThat(tickUntil(synced).join().revision())
                .isEqualTo(tickUntil(earlier).join().revision());
        CompletableFuture<Outcome> later = write(APPLICATION, "b");
        write(REQUEST, "c").join();
        goOn.complete(null);
        assertInOrder(next, later);
    }

    @Test
    void shouldEndATurnWhoseReadOfThePastHangs() {
        CompletableFuture<Outcome> turn = node.writes.inTurn(
                APPLICATION,
                put("a"),
                node.deadline(Duration.ofMillis(100)),
                node.writes.encryption(),
                held -> held.readPast(goOn::join).thenCompose(read -> held.write(put("a"))));

        assertThat(write(APPLICATION, "b")).succeedsWithin(LONG);

        assertFails(turn, NoQuorumException.class, "the history could not be read");
        goOn.complete(null);
    }

    @Test
    void shouldSendNothingOfATurnThatTheWatchdogHasEnded() {
        CompletableFuture<Outcome> turn = node.writes.inTurn(
                APPLICATION,
                put("late"),
                node.deadline(Duration.ofMillis(100)),
                node.writes.encryption(),
                held -> goOn.thenCompose(done -> held.write(put("late"))));
        cluster.reportShortage();
        assertFails(turn, IndeterminateWriteException.class, "may or may not");
        write(APPLICATION, "later").join();

        goOn.complete(null);

        write(APPLICATION, "last").join();
        assertThat(node.pull().namespaceNames()).doesNotContain("late");
    }

    @Test
    void shouldFailAWaitingWriteAtItsDeadlineAndNeverSendIt() {
        CompletableFuture<Outcome> turn = slowTurn(APPLICATION, "a");

        Stream.of(APPLICATION, REQUEST)
                .map(by -> node.writes.write(by, put("a", "late"), Duration.ofMillis(100)))
                .forEach(late -> assertFails(late, NoQuorumException.class, "nothing was written"));

        goOn.complete(null);
        assertInOrder(turn, write(APPLICATION, "b"));
        assertThat(node.pull().namespaceNames()).doesNotContain("late");
    }

    @Test
    void shouldRefuseMoreWaitingWritesThanTheLimitAndFailTheOthersAtTheEnd() {
        var unused = slowTurn(APPLICATION, "a");
        List<CompletableFuture<Outcome>> waiting = LongStream.range(0, Limit.WAITING_WRITES.byDefault())
                .mapToObj(i -> write(APPLICATION, "b"))
                .toList();

        assertFails(write(APPLICATION, "b"), LimitExceededException.class, "wait for earlier writes");
        node.writes.close();

        assertFails(waiting.get(0), NoQuorumException.class, "closed");
        assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void shouldRepeatAfterAWriteOfAnotherNodeButNotForEver() {
        AtomicInteger disturbances = new AtomicInteger(2);
        AtomicInteger attempts = new AtomicInteger();
        Function<Turn, CompletableFuture<Outcome>> work = turn -> turn.repeat(
                "namespace a",
                number -> {
                    attempts.set(number);
                    Condition same =
                            new Condition.Unchanged("a", node.replica.state().revision());
                    Command guarded = new Command.Update(List.of(same), List.of(operation("a")), false);
                    return disturbances.getAndDecrement() > 0
                            ? other.write(put("a")).thenCompose(done -> turn.write(guarded))
                            : turn.write(guarded);
                },
                conflict -> true);

        assertThat(inTurn(APPLICATION, put("a"), work).join()).isInstanceOf(Outcome.Committed.class);
        assertThat(attempts).hasValue(3);

        disturbances.set(Integer.MAX_VALUE);
        assertFails(inTurn(APPLICATION, put("a"), work), NoQuorumException.class, "namespace a changed each of");
        assertThat(attempts).hasValue(Turn.ATTEMPTS_MAX);
    }

    @Test
    void shouldLetSecretsOfOneSealTravelTogetherAndHoldUpTheSwitchBehindThem() {
        seal(node);
        CompletableFuture<Void> gate = node.hold();
        CompletableFuture<Outcome> first = write(APPLICATION, "acme/a");
        CompletableFuture<Outcome> second = write(APPLICATION, "acme/b");
        CompletableFuture<Outcome> third = write(APPLICATION, "acme/c");
        CompletableFuture<Outcome> use = write(APPLICATION, "open");
        int sentBefore = node.sent.size();
        seal(other); // all three must be encrypted again

        gate.complete(null);

        assertInOrder(first, second, third, use);
        assertThat(node.sent.get(sentBefore)).contains("acme/b", "acme/c");
    }

    @Test
    void shouldNotLetALaterRemovalOfARuleAdmitTheValueThatBrokeIt() {
        String schema = SystemNamespaces.schema("a");
        node.write(update(new Operation.Put(schema, "key", "regex=[0-9]+"))).join();
        CompletableFuture<Void> checks = cluster.occupyChecks();
        CompletableFuture<Outcome> bad = write(APPLICATION, "a");
        CompletableFuture<Outcome> removal = node.write(update(new Operation.Remove(schema, "key")));
        node.writes.write(REQUEST, new Command.Sync(), LONG).join();

        checks.complete(null);

        assertFails(bad, InvalidValueException.class, "key");
        assertThat(removal.join()).isInstanceOf(Outcome.Committed.class);
    }

    private static void seal(TestWriters.Path by) {
        by.write(Seals.seal("acme", TestSealKey.generate().publicKey().toRaw())).join();
    }

    private CompletableFuture<Outcome> slowTurn(Requester by, String namespace) {
        return inTurn(by, put(namespace), turn -> goOn.thenCompose(done -> turn.write(put(namespace))));
    }

    private CompletableFuture<Outcome> inTurn(
            Requester by, Command asOfNow, Function<Turn, CompletableFuture<Outcome>> work) {
        return node.writes.inTurn(by, asOfNow, node.deadline(LONG), node.writes.encryption(), work);
    }

    private CompletableFuture<Outcome> write(Requester by, String namespace) {
        return node.writes.write(by, put(namespace), LONG);
    }

    /** The sender sends again only when it is stepped. */
    private CompletableFuture<Outcome> tickUntil(CompletableFuture<Outcome> write) {
        await().atMost(LONG).until(() -> {
            node.sender.onTick();
            return write.isDone();
        });
        return write;
    }

    @SafeVarargs
    private static void assertInOrder(CompletableFuture<Outcome>... writes) {
        long last = 0;
        for (CompletableFuture<Outcome> write : writes) {
            assertThat(write).succeedsWithin(LONG).isInstanceOf(Outcome.Committed.class);
            assertThat(write.join().revision()).isGreaterThan(last);
            last = write.join().revision();
        }
    }

    private static void assertFails(CompletableFuture<Outcome> write, Class<?> type, String message) {
        assertThat(write)
                .failsWithin(LONG)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(type)
                .withMessageContaining(message);
    }

    private static Requester requester(BearerToken token, Requester.Origin origin) {
        return new Requester("bob", "", token, namespace -> true, origin, Force.NONE);
    }

    private static Command put(String... namespaces) {
        return update(Stream.of(namespaces).map(TurnTest::operation).toArray(Operation[]::new));
    }

    private static Operation operation(String namespace) {
        return new Operation.Put(namespace, "key", "value");
    }

    private static Command update(Operation... operations) {
        return new Command.Update(List.of(), List.of(operations), false);
    }
}
