package dev.confab.internal.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.Entry;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.codec.CommitCodec;
import dev.confab.testing.CommitHistory;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The check of entries that may be invented, on a replica at revision 3 of 6. */
final class ReplicaLogTest {

    private final CommitHistory history = CommitHistory.founded().grow(5);
    private final Replica replica = new Replica(PeerId.of("a"), history.stateAt(3), ReplicaLimits.DEFAULT);
    private final RivalEpoch rival = new RivalEpoch(null, replica, (task, delay) -> {});
    private final ReplicaLog log = new ReplicaLog(replica, null, PreparedEpoch.NONE, rival);

    @Test
    void shouldBeContinuedByTheNextCommitsWithoutApplyingThem() {
        assertThat(log.isContinuedBy(List.of(entry(4), entry(5), entry(6)))).isTrue();
        assertThat(log.head()).isEqualTo(history.stateAt(3).head());
    }

    @Test
    void shouldTakeNothingFromPeersBeforeTheFirstCommitOfAPreparedEpoch() {
        ReplicaLog restored = new ReplicaLog(replica, null, new PreparedEpoch(9, false), rival);

        restored.offer(entry(4));

        assertThat(restored.head()).isEqualTo(history.stateAt(3).head());
        assertThat(restored.accepts(headIn(9))).isFalse();
    }

    @Test
    void shouldTakeOnlyThePreparedEpochFromPeersAfterARestart() {
        ReplicaLog restarted = new ReplicaLog(replica, null, new PreparedEpoch(9, true), rival);

        assertThat(restarted.accepts(headIn(8))).isFalse();
        assertThat(restarted.accepts(headIn(9))).isTrue();
    }

    private static Head headIn(long counter) {
        return CommitHistory.founded(new Epoch(counter, 1)).state().head();
    }

    @Test
    void shouldNotBeContinuedAcrossAGapOrAnInventedCommitAndRaiseNoAlarm() {
        Commit invented = CommitHistory.founded().grow(2).put("key", "invented");
        Entry first = new Entry(invented.head(), CommitCodec.encode(invented));

        assertThat(log.isContinuedBy(List.of(first)))
                .as("a sound commit, as such")
                .isTrue();
        assertThat(log.isContinuedBy(List.of(first, entry(5)))).isFalse();
        assertThat(log.isContinuedBy(List.of(new Entry(entry(4).head(), first.bytes()))))
                .isFalse();
        assertThat(log.isContinuedBy(List.of(entry(5)))).isFalse();
        assertThat(replica.clash()).isEmpty();
    }

    @Test
    void shouldNotBeContinuedByACommitWithAnyBitChanged() {
        Entry real = entry(4);
        for (int bit = 0; bit < real.bytes().length * Byte.SIZE; bit++) {
            byte[] changed = real.bytes().clone();
            changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));

            assertThat(log.isContinuedBy(List.of(new Entry(real.head(), changed))))
                    .as("bit %d", bit)
                    .isFalse();
        }
    }

    @Test
    void shouldNotBeContinuedByAnotherEncodingOfTheRealCommit() {
        byte[] real = entry(4).bytes();
        ByteArrayOutputStream padded = new ByteArrayOutputStream();
        padded.writeBytes(new byte[] {real[0], (byte) (real[1] | 0x80), 0}); // the epoch's counter, in two bytes
        padded.write(real, 2, real.length - 2);

        assertThat(CommitCodec.decode(padded.toByteArray())).isEqualTo(history.commit(4));
        assertThat(log.isContinuedBy(List.of(new Entry(entry(4).head(), padded.toByteArray()))))
                .isFalse();
    }

    private Entry entry(int revision) {
        Commit commit = history.commit(revision);
        return new Entry(commit.head(), CommitCodec.encode(commit));
    }
}
