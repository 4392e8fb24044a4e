package dev.confab.internal.rollout;

import dev.confab.internal.gossip.wire.MessageReader;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.rollout.Rollouts;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a node says about the open rollouts when it is asked. Immutable.
 *
 * @param start differs with each start of the node
 * @param canVote whether it has a data directory
 */
record NodeReport(long start, boolean canVote, Map<String, Finding> byRollout) {

    static final String SUBJECT = "rollouts.report";

    private static final int FORMAT = 1;

    /**
     * What it says about one.
     *
     * @param keysRead which candidates would reach a setting or listener here, numbered by namespace and key; never changed
     * @param wellNanos for how long it has had the candidates and passed its checks; negative if it has not applied them
     * @param servedStep the last step at which it stayed well for the observation time after a request read a candidate
     * @param fault what went wrong; empty if nothing did
     */
    record Finding(BitSet keysRead, long wellNanos, int servedStep, String fault) {

        static final long NOT_APPLIED = -1;

        static Finding without(BitSet keysRead) {
            return new Finding(keysRead, NOT_APPLIED, 0, "");
        }
    }

    /** Absent if the node does not know that rollout yet. */
    Optional<Finding> about(String rollout) {
        return Optional.ofNullable(byRollout.get(rollout));
    }

    byte[] encode() {
        WireWriter writer = WireWriter.create()
                .writeByte(FORMAT)
                .writeLong(start)
                .writeBoolean(canVote)
                .writeCount(byRollout.size());
        byRollout.forEach((id, finding) -> writer.writeString(id)
                .writeBytes(finding.keysRead.toByteArray())
                .writeLong(finding.wellNanos)
                .writeCount(finding.servedStep)
                .writeString(finding.fault));
        return writer.toBytes();
    }

    static NodeReport decode(byte[] bytes) {
        return MessageReader.read(WireReader.of(bytes), "reports on rollouts", FORMAT, reader -> {
            long start = reader.readLong();
            boolean canVote = reader.readBoolean();
            Map<String, Finding> findings = new HashMap<>();
            for (int left = reader.readCount(Rollouts.OPEN_MAX); left > 0; left--) {
                findings.put(
                        reader.readString(bytes.length),
                        new Finding(
                                BitSet.valueOf(reader.readBytes(bytes.length)),
                                reader.readLong(),
                                reader.readCount(Integer.MAX_VALUE),
                                reader.readString(4 * Trial.FAULT_CHARS_MAX)));
            }
            return new NodeReport(start, canVote, findings);
        });
    }
}
