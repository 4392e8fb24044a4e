package dev.confab.internal.usage;

import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.local.ReadPath;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The part of a {@link ClientReport} that every survey needs. Immutable.
 *
 * @param application its label of that name; empty without one
 * @param layers highest first. Nothing in a report counts for another namespace
 * @param rejected the newest first
 * @param runsExpressions whether it is a Spring application without {@code exact-values}
 */
public record ClientSummary(
        String application,
        List<String> layers,
        List<RejectedRevision> rejected,
        List<PendingRestart> restarts,
        boolean runsExpressions) {

    private static final int RESTARTS_MAX = 50;

    /** Not on the node loop. */
    public static ClientSummary of(ReadPath reads, NodeMetadata metadata, List<String> layers) {
        return new ClientSummary(
                metadata.labels().getOrDefault(UsageSurvey.APPLICATION_LABEL, ""),
                layers,
                RejectedRevision.all(reads, layers),
                reads.beans().pendingRestarts().stream().limit(RESTARTS_MAX).toList(),
                reads.beans().runsExpressions());
    }

    public ByteBuffer encode() {
        return ByteBuffer.wrap(WireWriter.create()
                .writeString(application)
                .writeList(layers, WireWriter::writeString)
                .writeList(rejected, (writer, one) -> one.write(writer))
                .writeList(
                        restarts,
                        (writer, one) -> writer.writeString(one.namespace())
                                .writeString(RejectedRevision.cut(one.key()))
                                .writeString(RejectedRevision.cut(one.bean())))
                .writeBoolean(runsExpressions)
                .toBytes());
    }

    @SuppressWarnings("ByteBufferBackingArray") // it wraps a whole array
    public static ClientSummary decode(ByteBuffer bytes) {
        WireReader reader = WireReader.of(bytes.array());
        int max = RejectedRevision.TEXT_BYTES_MAX;
        String application = reader.readString(NodeMetadata.BYTES_MAX);
        List<String> layers = reader.readList(LayerList.NAMES_MAX, () -> reader.readString(max));
        List<RejectedRevision> rejected =
                reader.readList(RejectedRevision.COUNT_MAX, () -> RejectedRevision.read(reader));
        List<PendingRestart> restarts = reader.readList(
                RESTARTS_MAX,
                () -> new PendingRestart(reader.readString(max), reader.readString(max), reader.readString(max)));
        return new ClientSummary(
                application,
                layers,
                rejected,
                restarts.stream()
                        .filter(one -> layers.contains(one.namespace()))
                        .toList(),
                reader.readBoolean());
    }
}
