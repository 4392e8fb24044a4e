package dev.confab.internal.gossip.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.FormationMessage.Candidacy;
import dev.confab.internal.gossip.membership.MembershipMessage.Sketch;
import dev.confab.internal.gossip.wire.GoldenFile;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.UnknownMessageException;
import dev.confab.internal.gossip.wire.WireWriter;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Proves that the formats of this room stay as they were released, and that bad bytes are refused as such. */
class MembershipCodecTest {

    private static final Head HEAD = new Head(new Epoch(1, 0xabcdefL), 300, Chain.of(chain()));
    private static final Founder ONE = new Founder(PeerId.of("orders-1"), Address.parse("10.0.0.5:7600"), 0x1111L);
    private static final Founder TWO = new Founder(PeerId.of("orders-2"), Address.parse("[::1]:7600"), -2L);

    @Test
    void shouldKeepTheFormatOfMembershipMessages() {
        Member member = new Member(ONE.name(), ONE.address(), 1_700_000_000_000L);
        Member labelled = new Member(
                TWO.name(),
                TWO.address(),
                5,
                MemberState.ALIVE,
                new NodeMetadata(new TreeMap<>(Map.of("zone", "a")), true));
        List<Update> news = List.of(
                Update.of(member),
                Update.suspicion(member, TWO.name()),
                new Update(labelled.as(MemberState.DEAD), null, 60));
        ProbePayload probePayload = new ProbePayload(HEAD, true);
        Map<String, MembershipMessage> messages = new TreeMap<>(Map.of(
                "probe", new MembershipMessage.Probe(7, probePayload, new TableDigest(3, 0x55L), news),
                "probe-bare", new MembershipMessage.Probe(7, ProbePayload.NONE, null, List.of()),
                "ack", new MembershipMessage.Ack(7, probePayload, OptionalLong.of(1_500), List.of(Update.of(labelled))),
                "probe-request", new MembershipMessage.ProbeRequest(7, TWO.name(), ProbePayload.NONE, List.of()),
                "relayed", new MembershipMessage.Relayed(7, TWO.name(), probePayload, OptionalLong.of(0), List.of()),
                "nack", new MembershipMessage.Nack(7, probePayload, List.of()),
                "updates", new MembershipMessage.Updates(List.of(Update.of(labelled.as(MemberState.LEFT)))),
                "sketch", new MembershipMessage.Sketch(Collections.nCopies(Sketch.BUCKETS, -2L)),
                "table", new MembershipMessage.Table(List.of(1, 127), news, true),
                "table-empty", new MembershipMessage.Table(List.of(), List.of(), false)));
        messages.put("ack-bare", new MembershipMessage.Ack(7, ProbePayload.NONE, OptionalLong.empty(), List.of()));
        GoldenFile.checkMessages("/golden/membership.hex", messages, MembershipCodec::encode, MembershipCodec::decode);
    }

    @Test
    void shouldKeepTheFormatOfFormationMessages() {
        Candidacy alone = new Candidacy(ONE, List.of("orders-2=[::1]:7600", "10.0.0.5:7600"), List.of());
        Candidacy complete = new Candidacy(ONE, alone.seeds(), List.of(TWO, ONE));
        GoldenFile.checkMessages(
                "/golden/formation.hex",
                Map.of(
                        "probe", new FormationMessage.Probe(-1),
                        "unformed", new FormationMessage.Unformed(9, alone),
                        "unformed-view", new FormationMessage.Unformed(9, complete),
                        "candidate",
                                new FormationMessage.Candidate(
                                        9,
                                        ONE,
                                        new FoundingTerms(2, true, false),
                                        Optional.of("no"),
                                        "b",
                                        List.of(TWO, ONE),
                                        true),
                        "formed", new FormationMessage.Formed(9, new FoundingRecord(List.of(TWO, ONE)))),
                FormationCodec::encode,
                FormationCodec::decode);
    }

    @Test
    void shouldKeepTheFormatOfTheFoundingRecordOnDisk() {
        GoldenFile.checkStored(
                "/golden/founding-record.hex",
                Map.of("record", new FoundingRecord(List.of(ONE, TWO))),
                FormationCodec::encode,
                FormationCodec::decodeRecord);
    }

    @Test
    void shouldNameTheKindOfMessageThatItDoesNotKnow() {
        assertThatThrownBy(() -> MembershipCodec.decode(new byte[] {1, 9, 7, 7}))
                .isInstanceOf(UnknownMessageException.class)
                .hasMessage("this release does not know membership messages of kind 9");
        assertThatThrownBy(() -> FormationCodec.decode(new byte[] {1, 9, 7, 7}))
                .isInstanceOf(UnknownMessageException.class)
                .hasMessage("this release does not know formation messages of kind 9");
    }

    /** Proves that one member in a state of a later release costs nobody the news of all others. */
    @Test
    void shouldTakeAMemberInAStateThatItDoesNotKnowForAlive() {
        // given
        Member one = new Member(ONE.name(), ONE.address(), 1);
        Member two = new Member(TWO.name(), TWO.address(), 1);
        byte[] bytes = MembershipCodec.encode(new MembershipMessage.Updates(List.of(Update.of(one), Update.of(two))));
        // when
        bytes[3] = 4; // behind format, kind and count
        // then
        assertThat(MembershipCodec.decode(bytes))
                .isEqualTo(new MembershipMessage.Updates(List.of(Update.of(one), Update.of(two))));
    }

    @Test
    void shouldRefuseANameThatIsNone() {
        // given news of one member whose name has a space
        byte[] bytes = WireWriter.create()
                .writeByte(1)
                .writeByte(6)
                .writeCount(1)
                .writeByte(0)
                .writeString("orders 1")
                .toBytes();
        // when // then
        assertThatThrownBy(() -> MembershipCodec.decode(bytes))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("orders 1");
    }

    /** Proves that an age at which a clock would wrap round is nonsense, not the youngest of all. */
    @Test
    void shouldRefuseAnAgeThatNoClockCounts() {
        byte[] bare = MembershipCodec.encode(ackWith(OptionalLong.empty())); // ends with the age, and no updates
        byte[] age =
                WireWriter.create().writeVarLong(Long.MAX_VALUE / 1_000_000 + 2).toBytes();
        byte[] bytes = Arrays.copyOf(bare, bare.length - 1 + age.length);
        System.arraycopy(age, 0, bytes, bare.length - 2, age.length);

        assertThatThrownBy(() -> MembershipCodec.decode(bytes))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("the age of a view must be 0 to 315576000000 ms");
    }

    /** Steps of the wall clock can add up to any age, and a dropped answer would make the node a suspect. */
    @Test
    void shouldLeaveOutAnAgeThatTheReceiverWouldRefuse() {
        MembershipMessage oldest = ackWith(OptionalLong.of(315_575_999_999L));
        MembershipMessage tooOld = ackWith(OptionalLong.of(315_576_000_000L));

        assertThat(MembershipCodec.decode(MembershipCodec.encode(oldest))).isEqualTo(oldest);
        assertThat(MembershipCodec.decode(MembershipCodec.encode(tooOld))).isEqualTo(ackWith(OptionalLong.empty()));
    }

    private static MembershipMessage ackWith(OptionalLong ageMillis) {
        return new MembershipMessage.Ack(7, ProbePayload.NONE, ageMillis, List.of());
    }

    private static byte[] chain() {
        byte[] bytes = new byte[Chain.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) i;
        }
        return bytes;
    }
}
