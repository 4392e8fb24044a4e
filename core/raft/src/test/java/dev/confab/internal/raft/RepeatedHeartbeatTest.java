package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.raft.guard.EngineDefect;
import dev.confab.internal.raft.storage.RaftSerializers;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new leader on the real engine. Its first requests leave before its first round of heartbeats begins, so for the engine their answers
 * do not end that round, just as those to requests of the same millisecond.
 */
final class RepeatedHeartbeatTest {

    private static final ConfigureResponse CONFIGURED =
            ConfigureResponse.builder().withStatus(RaftResponse.Status.OK).build();

    /** A configuration and a heartbeat for each of two members. */
    private static final int FIRST_REQUESTS = 4;

    @TempDir
    private Path directory;

    private final List<CompletableFuture<byte[]>> replies = new CopyOnWriteArrayList<>();

    @Test
    void shouldNotRepeatARoundAfterAnAnswer() {
        assertThat(requestsAfterAnAnswer())
                .as("the entry that this member lacks")
                .isOne();
    }

    @Test
    void shouldOtherwiseRepeatIt() {
        assertThat(requestsAfterAnAnswer(EngineDefect.HEARTBEAT_REPEATED))
                .as("the defect")
                .isGreaterThan(1);
    }

    private int requestsAfterAnAnswer(EngineDefect... leftOut) {
        try (GuardedEngine engine = GuardedEngine.answeredBy(replies, directory, leftOut)) {
            engine.run(() -> {
                engine.context.setTerm(1);
                engine.context.transition(RaftServer.Role.CANDIDATE);
                replies.clear();
                engine.context.transition(RaftServer.Role.LEADER);
            });
            await().until(() -> replies.size() == FIRST_REQUESTS);
            // as if the heartbeats were lost: while one is under way, the engine sends no other
            engine.run(() ->
                    engine.context.getCluster().getRemoteMemberStates().forEach(RaftMemberContext::completeAppend));

            replies.get(0).complete(RaftSerializers.PROTOCOL.encode(CONFIGURED));

            return engine.get(replies::size) - FIRST_REQUESTS;
        }
    }
}
