package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.testing.MessageCompatibility;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Nodes of two releases fill each other's histories. */
final class BackfillBatchTest {

    private static final String FIELDS =
            "010000000000abcdefac02" + "00".repeat(Chain.BYTES) + "80d095ffbc310203010203" + "0104";

    private final BackfillBatch batch = new BackfillBatch(
            new Head(new Epoch(1, 0xabcdefL), 300, Chain.EMPTY),
            1_700_000_000_000L,
            List.of(new byte[] {1, 2, 3}, new byte[] {4}));

    @Test
    void shouldExchangeQuestionsWithOtherReleases() {
        MessageCompatibility.check(
                "01ac02808040",
                new BackfillBatch.Question(300, 1 << 20),
                BackfillBatch.Question::encode,
                BackfillBatch.Question::decode);
    }

    @Test
    void shouldWriteAnswersThatOtherReleasesRead() {
        assertThat(HexFormat.of().formatHex(batch.encode())).isEqualTo("01" + FIELDS + "20cc6565");
    }

    @Test
    void shouldSkipWhatALaterReleaseSaysBeforeTheChecksum() {
        // given
        byte[] told = HexFormat.of().parseHex("01" + FIELDS + "070707");
        CRC32 crc = new CRC32();
        crc.update(told);
        // when
        BackfillBatch decoded = BackfillBatch.decode(ByteBuffer.allocate(told.length + Integer.BYTES)
                .put(told)
                .putInt((int) crc.getValue())
                .array());
        // then
        assertThat(decoded.encode()).isEqualTo(batch.encode());
    }
}
