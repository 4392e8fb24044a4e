package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.gossip.wire.WireWriter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeReportTest {

    private static final BitSet KEY = BitSet.valueOf(new byte[] {1});
    private static final NodeReport REPORT = new NodeReport(
            7,
            false,
            NodeReport.Role.FOLLOWER,
            false,
            List.of(),
            Map.of(
                    "r2",
                    new NodeReport.Finding(new KeyUse(KEY, KEY, KEY, KEY), 5, 0, "", "", RequestCoverage.COMPARED)));

    /** What release 0.10.0 sends in its place. */
    private static final byte[] RELEASED = WireWriter.create()
            .writeByte(1)
            .writeLong(7)
            .writeBoolean(false)
            .writeCount(1)
            .writeString("r2")
            .writeBytes(new byte[] {1})
            .writeLong(5)
            .writeCount(0)
            .writeString("")
            .writeBoolean(false)
            .writeBoolean(false)
            .writeBoolean(false)
            .writeCount(0)
            .writeBytes(new byte[] {1})
            .writeBytes(new byte[] {1})
            .writeString("")
            .toBytes();

    @Test
    void shouldAddNewFieldsOnlyAtTheEnd() {
        assertThat(REPORT.encode()).startsWith(RELEASED);
        assertThat(NodeReport.decode(REPORT.encode())).isEqualTo(REPORT);
    }

    @Test
    void shouldReportSlowerRequestsToThePreviousReleaseAsADoubtThatItKnows() {
        NodeReport.Finding slower = REPORT.about("r2").pending(RequestCoverage.SLOWER, "figures");
        byte[] bytes =
                new NodeReport(7, false, NodeReport.Role.FOLLOWER, false, List.of(), Map.of("r2", slower)).encode();
        byte[] withoutNewParts = Arrays.copyOf(bytes, bytes.length - 2);

        assertThat(NodeReport.decode(bytes).about("r2")).isEqualTo(slower);
        assertThat(NodeReport.decode(withoutNewParts).about("r2")).isEqualTo(slower.with(RequestCoverage.MOSTLY_BAD));
    }

    @Test
    void shouldClaimNothingThatAShortReportDoesNotSay() {
        NodeReport report = NodeReport.decode(RELEASED);

        assertThat(report.about("r2")).isEqualTo(new NodeReport.Finding(new KeyUse(KEY, KEY, KEY), 5, 0, "", ""));
        assertThat(report.gap("r2")).isEqualTo("no check");
    }
}
