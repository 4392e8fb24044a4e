package dev.confab.internal.gossip.membership;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The parts that the codecs of this room share. */
final class FieldCodecs {

    private static final int NAME_BYTES_MAX = 64;
    private static final int HOST_BYTES_MAX = 1_024;
    private static final MemberState[] STATES = MemberState.values(); // in their order on the wire

    private FieldCodecs() {}

    static void writePeer(WireWriter writer, PeerId id) {
        writer.writeString(id.name());
    }

    static PeerId readPeer(WireReader reader) {
        return PeerId.of(reader.readString(NAME_BYTES_MAX));
    }

    static void writeAddress(WireWriter writer, Address address) {
        writer.writeString(address.host()).writeCount(address.port());
    }

    static Address readAddress(WireReader reader) {
        return new Address(reader.readString(HOST_BYTES_MAX), reader.readCount(65_535));
    }

    static void writeFounders(WireWriter writer, List<Founder> founders) {
        writer.writeList(founders, FieldCodecs::writeFounder);
    }

    static List<Founder> readFounders(WireReader reader) {
        return reader.readList(Seed.SEEDS_MAX, () -> readFounder(reader));
    }

    static void writeFounder(WireWriter writer, Founder founder) {
        writePeer(writer, founder.name());
        writeAddress(writer, founder.address());
        writer.writeLong(founder.nonce());
    }

    static Founder readFounder(WireReader reader) {
        return new Founder(readPeer(reader), readAddress(reader), reader.readLong());
    }

    static void writeUpdates(WireWriter writer, List<Update> updates) {
        writer.writeList(updates, FieldCodecs::writeUpdate);
    }

    static List<Update> readUpdates(WireReader reader, int max) {
        return reader.readList(max, () -> readUpdate(reader));
    }

    static void writeUpdate(WireWriter writer, Update update) {
        Member member = update.member();
        writer.writeByte(member.state().ordinal());
        writePeer(writer, member.id());
        writeAddress(writer, member.address());
        writer.writeVarLong(member.incarnation());
        writeTraits(writer, member.nodeMetadata());
        if (update.accuser() != null) {
            writePeer(writer, update.accuser());
        } else if (member.state().isGone()) {
            writer.writeCount(update.goneSeconds());
        }
    }

    private static Update readUpdate(WireReader reader) {
        MemberState state = readState(reader);
        Member member =
                new Member(readPeer(reader), readAddress(reader), reader.readVarLong(), state, readTraits(reader));
        PeerId accuser = state == MemberState.SUSPECT ? readPeer(reader) : null;
        return new Update(member, accuser, state.isGone() ? reader.readCount(Integer.MAX_VALUE) : 0);
    }

    /**
     * A state that a later release added counts as {@link MemberState#ALIVE}, the only one that probes put right. So it may not
     * bring a field of its own, as suspicion does.
     */
    private static MemberState readState(WireReader reader) {
        int state = reader.readByte();
        return state >= 0 && state < STATES.length ? STATES[state] : MemberState.ALIVE;
    }

    private static void writeTraits(WireWriter writer, NodeMetadata nodeMetadata) {
        writer.writeBoolean(nodeMetadata.isEphemeral())
                .writeCount(nodeMetadata.labels().size());
        nodeMetadata.labels().forEach((name, value) -> writer.writeString(name).writeString(value));
    }

    private static NodeMetadata readTraits(WireReader reader) {
        boolean isEphemeral = reader.readBoolean();
        int count = reader.readCount(NodeMetadata.LABELS_MAX);
        SortedMap<String, String> labels = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            labels.put(reader.readString(NodeMetadata.BYTES_MAX), reader.readString(NodeMetadata.BYTES_MAX));
        }
        if (labels.size() < count) {
            throw new MalformedException("labels must have different names, were " + labels.keySet());
        }
        return labels.isEmpty() && !isEphemeral ? NodeMetadata.NONE : new NodeMetadata(labels, isEphemeral);
    }
}
