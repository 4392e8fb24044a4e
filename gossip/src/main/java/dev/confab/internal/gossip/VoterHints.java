package dev.confab.internal.gossip;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.VoterNames;
import dev.confab.internal.gossip.transport.tls.CertificateNames;
import dev.confab.internal.gossip.wire.MessageReader;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import java.util.List;
import java.util.TreeSet;

/**
 * The question for nodes with a voter's certificate, and its answer. Immutable.
 *
 * @param names the certificates that the sender believes
 * @param nodes in an answer: the sender's peers with a certificate that the question named, those that vote first
 */
record VoterHints(boolean isQuestion, VoterNames names, List<PeerId> nodes) {

    /** How many nodes an answer names. */
    static final int NODES_MAX = 16;

    private static final int FORMAT = 1;
    private static final int NODE_BYTES_MAX = 64;

    byte[] encode() {
        WireWriter writer = WireWriter.create().writeByte(FORMAT).writeBoolean(isQuestion);
        writer.writeList(names.names(), WireWriter::writeString);
        return writer.writeList(nodes, (out, node) -> out.writeString(node.name()))
                .toBytes();
    }

    static VoterHints decode(byte[] bytes) {
        return MessageReader.read(
                WireReader.of(bytes),
                "hints at voters",
                FORMAT,
                reader -> new VoterHints(
                        reader.readBoolean(),
                        new VoterNames(new TreeSet<>(reader.readList(
                                VoterNames.NAMES_MAX, () -> reader.readString(CertificateNames.BYTES_MAX)))),
                        reader.readList(NODES_MAX, () -> PeerId.of(reader.readString(NODE_BYTES_MAX)))));
    }
}
