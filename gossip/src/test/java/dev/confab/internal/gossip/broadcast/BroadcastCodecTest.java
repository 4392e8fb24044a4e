package dev.confab.internal.gossip.broadcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Signed;
import dev.confab.internal.gossip.wire.GoldenFile;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.UnknownMessageException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Proves that the format of this room stays as it was released, and that bad bytes are refused as such. */
class BroadcastCodecTest {

    private static final Head HEAD = new Head(new Epoch(1, 0xabcdefL), 300, Chain.of(chain()));

    @Test
    void shouldKeepTheFormatOfBroadcastMessages() {
        Entry entry = new Entry(HEAD, new byte[] {1, 2, 3});
        SnapshotId label = new SnapshotId(HEAD, 5, 2, Chain.of(chain()));
        GoldenFile.checkMessages(
                "/golden/broadcast.hex",
                Map.of(
                        "push-to-nobody-else", BroadcastMessage.Push.toNobodyElse(List.of(entry)),
                        "push", new BroadcastMessage.Push(new ForwardScope(0xfedcbaL, 3), List.of(entry)),
                        "news", new BroadcastMessage.News(HEAD),
                        "later", new BroadcastMessage.Later(7),
                        "pull", new BroadcastMessage.Pull(7, Head.EMPTY, 1 << 20),
                        "range", new BroadcastMessage.Range(7, HEAD, List.of(entry, entry)),
                        "range-none", new BroadcastMessage.Range(7, Head.EMPTY, List.of()),
                        "snapshot-offer", new BroadcastMessage.SnapshotOffer(7, label),
                        "pull-chunk", new BroadcastMessage.PullChunk(7, Head.EMPTY, label, 2),
                        "chunk", new BroadcastMessage.Chunk(7, 2, 0xcafe, new byte[] {9})),
                BroadcastCodec::encode,
                BroadcastCodec::decode);
    }

    @Test
    void shouldKeepTheFormatOfSignedMessages() {
        List<Entry> entries = List.of(new Entry(HEAD, new byte[] {1, 2, 3}));
        byte[] signature = {(byte) 0xaa, (byte) 0xbb};
        GoldenFile.checkMessages(
                "/golden/broadcast-signed.hex",
                Map.of(
                        "push",
                        new Signed(new BroadcastMessage.Push(new ForwardScope(0xfedcbaL, 3), entries), signature),
                        "range",
                        new Signed(new BroadcastMessage.Range(7, HEAD, entries), signature)),
                BroadcastCodec::encode,
                BroadcastCodec::decode);
    }

    @Test
    void shouldRefuseASignatureThatIsTooLongOrOfNothing() {
        BroadcastMessage.Push push = BroadcastMessage.Push.toNobodyElse(List.of(new Entry(HEAD, new byte[0])));
        byte[] longest = BroadcastCodec.encode(new Signed(push, new byte[BroadcastCodec.SIGNATURE_BYTES_MAX]));
        byte[] tooLong = BroadcastCodec.encode(new Signed(push, new byte[BroadcastCodec.SIGNATURE_BYTES_MAX + 1]));
        byte[] ofNoEntries = {1, 10, 0, 1, 0};
        byte[] ofASignature = {1, 10, 0, 10, 0};

        assertThat(BroadcastCodec.decode(longest)).isInstanceOf(Signed.class);
        for (byte[] bytes : List.of(tooLong, ofNoEntries, ofASignature)) {
            assertThatThrownBy(() -> BroadcastCodec.decode(bytes)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void shouldNameTheKindOfMessageThatItDoesNotKnow() {
        assertThatThrownBy(() -> BroadcastCodec.decode(new byte[] {1, 11, 7, 7}))
                .isInstanceOf(UnknownMessageException.class)
                .hasMessage("this release does not know broadcast messages of kind 11");
    }

    private static byte[] chain() {
        byte[] bytes = new byte[Chain.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) i;
        }
        return bytes;
    }
}
