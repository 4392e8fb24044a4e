package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.raft.guard.EngineDefect;
import dev.confab.internal.raft.storage.RaftSerializers;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.RaftServer.Role;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader of term 1 on the real engine, whose first Configure is refused. */
final class RefusedConfigureTest {

    private static final ConfigureResponse REFUSED = ConfigureResponse.builder()
            .withStatus(Status.ERROR)
            .withError(RaftError.Type.CONFIGURATION_ERROR)
            .build();

    /** A configuration and a heartbeat for each of two members. */
    private static final int FIRST_REQUESTS = 4;

    @TempDir
    private Path directory;

    private final List<CompletableFuture<byte[]>> replies = new CopyOnWriteArrayList<>();

    @Test
    void shouldStepDownForAVoterOfANewerTerm() {
        assertThat(roleAfterARefusalInTerm(2)).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldOtherwiseNotLearnOfIt() {
        assertThat(roleAfterARefusalInTerm(2, EngineDefect.NEWER_TERM_MISSED))
                .as("the defect")
                .isEqualTo(Role.LEADER);
    }

    @Test
    void shouldLeadOnIfTheVoterIsInItsTerm() {
        assertThat(roleAfterARefusalInTerm(1)).isEqualTo(Role.LEADER);
    }

    private Role roleAfterARefusalInTerm(long term, EngineDefect... leftOut) {
        try (GuardedEngine engine = GuardedEngine.answeredBy(replies, directory, leftOut)) {
            engine.run(() -> {
                engine.context.setTerm(1);
                engine.context.transition(Role.LEADER);
            });
            await().until(() -> replies.size() == FIRST_REQUESTS);

            replies.get(0).complete(RaftSerializers.PROTOCOL.encode(REFUSED));
            byte[] polled = RaftSerializers.PROTOCOL.encode(new PollResponse(Status.OK, null, term, false));
            engine.run(() -> replies.stream().skip(FIRST_REQUESTS).forEach(poll -> poll.complete(polled)));

            return engine.get(engine.context::getRole);
        }
    }
}
