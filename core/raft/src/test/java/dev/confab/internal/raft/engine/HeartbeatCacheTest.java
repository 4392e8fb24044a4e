package dev.confab.internal.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.raft.storage.RaftSerializers;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeartbeatCacheTest {

    private final HeartbeatCache sender = new HeartbeatCache(RaftSerializers.PROTOCOL);
    private final HeartbeatCache receiver = new HeartbeatCache(RaftSerializers.PROTOCOL);

    @Test
    void shouldEncodeAndDecodeAHeartbeatThatIsRepeatedOnce() {
        byte[] first = sender.encode(append(7, Collections.emptyList()));
        AppendRequest heard = receiver.decode(first.clone());

        assertThat(sender.encode(append(7, Collections.emptyList()))).isSameAs(first);
        assertThat((AppendRequest) receiver.decode(first.clone())).isSameAs(heard);
        assertThat(heard).isEqualTo(append(7, Collections.emptyList()));
    }

    @Test
    void shouldEncodeTheSameEntriesOnceForAllFollowers() {
        List<RaftLogEntry> entries = List.of(new InitializeEntry(3, 1));
        byte[] first = sender.encode(append(7, new ArrayList<>(entries)));

        assertThat(sender.encode(append(7, new ArrayList<>(entries)))).isSameAs(first);
        assertThat(sender.encode(append(7, new ArrayList<>(List.of(new InitializeEntry(3, 2))))))
                .isNotEqualTo(first);
    }

    @Test
    void shouldNotTakeOneMessageForAnother() {
        List<RaftLogEntry> entries = new ArrayList<>(List.of(new InitializeEntry(3, 1)));
        for (Object message : List.of(
                append(7, Collections.emptyList()),
                append(8, Collections.emptyList()),
                append(8, entries),
                answer(8),
                answer(9),
                append(7, Collections.emptyList()))) {
            byte[] bytes = sender.encode(message);

            assertThat(bytes).isEqualTo(RaftSerializers.PROTOCOL.encode(message));
            Object heard = receiver.decode(bytes);
            assertThat(heard).hasSameClassAs(message).hasToString(message.toString());
        }
    }

    private static AppendRequest append(long commitIndex, List<RaftLogEntry> entries) {
        return AppendRequest.builder()
                .withTerm(3)
                .withLeader(MemberId.from("a"))
                .withPrevLogIndex(9)
                .withPrevLogTerm(3)
                .withEntries(entries)
                .withCommitIndex(commitIndex)
                .build();
    }

    private static AppendResponse answer(long lastIndex) {
        return AppendResponse.builder()
                .withStatus(RaftResponse.Status.OK)
                .withTerm(3)
                .withSucceeded(true)
                .withLastLogIndex(lastIndex)
                .build();
    }
}
