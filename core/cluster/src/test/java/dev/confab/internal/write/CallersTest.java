package dev.confab.internal.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.InvalidTokenException;
import dev.confab.access.PermissionDeniedException;
import dev.confab.access.Right;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.findings.Force;
import dev.confab.internal.gossip.transport.InMemoryNetwork;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.state.access.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class CallersTest {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final BearerToken TOKEN = new BearerToken("alice");

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final Transport leader =
            network.start(TransportOptions.builder("test", PeerId.of("a")).build());
    private final Transport follower =
            network.start(TransportOptions.builder("test", PeerId.of("b")).build());
    private final CompletableFuture<Caller> verified = new CompletableFuture<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final Callers serving = new Callers(leader, token -> verified, (task, delay) -> timers.add(task));
    private final Callers asking = new Callers(follower, token -> verified, (task, delay) -> {});

    @AfterEach
    void close() {
        leader.close();
        follower.close();
    }

    @Test
    void shouldBringTokenAndPayloadToTheHandler() {
        serving.serve("ask", (from, token, payload) -> answer(token.text() + " " + new String(payload, UTF_8)));

        assertThat(ask(TOKEN).join()).asString(UTF_8).isEqualTo("alice question");
        assertThat(ask(BearerToken.NONE).join()).asString(UTF_8).isEqualTo(" question");
    }

    @Test
    void shouldKeepTheTypeOfARefusal() {
        PermissionDeniedException denied = new PermissionDeniedException("cert:orders", "*", Right.ADMIN);
        serving.serve(
                "ask",
                (from, token, payload) -> CompletableFuture.failedFuture(
                        token.isPresent() ? new InvalidTokenException("expired") : denied));

        assertThat(ask(TOKEN))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(InvalidTokenException.class)
                .withMessage("expired");
        assertThat(ask(BearerToken.NONE))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(PermissionDeniedException.class)
                .withMessage(denied.getMessage());
    }

    @Test
    void shouldProveNobodyAfterItHasGivenUpWaiting() {
        CompletableFuture<Caller> proof = serving.proveWithin("orders", TOKEN, Duration.ofMillis(500));

        timers.forEach(Runnable::run);
        verified.complete(Caller.ofToken("user:alice", List.of()));

        assertThat(proof)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(TokenPendingException.class);
        assertThat(serving.prove("orders", TOKEN).join().principal()).isEqualTo("user:alice");
    }

    @Test
    void shouldNotShowAToken() {
        assertThat(new Requester("bob", "", TOKEN, namespace -> true, Requester.Origin.REQUEST, Force.NONE).toString())
                .doesNotContain(TOKEN.text());
    }

    private CompletableFuture<byte[]> ask(BearerToken token) {
        return asking.request(leader.advertised(), "ask", token, "question".getBytes(UTF_8), PATIENCE);
    }

    private static CompletableFuture<byte[]> answer(String text) {
        return CompletableFuture.completedFuture(text.getBytes(UTF_8));
    }
}
