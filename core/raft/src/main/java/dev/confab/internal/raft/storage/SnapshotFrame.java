package dev.confab.internal.raft.storage;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.NewerRulesException;
import dev.confab.internal.state.StateMachine;
import dev.confab.internal.state.codec.StateMachineCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * A snapshot of the state machine with a length and a checksum in front: the engine has none, and swallows what goes wrong when it
 * restores one. The machine is gone through twice, so that its bytes need not be kept. Used before the machine changes.
 */
public final class SnapshotFrame {

    private static final int MAGIC = 0x436F_6E66; // "Conf"

    private final StateMachine machine;
    private final byte[] head;
    private final int length;

    private SnapshotFrame(StateMachine machine, byte[] head, int length) {
        this.machine = machine;
        this.head = head;
        this.length = length;
    }

    public static SnapshotFrame of(StateMachine machine) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C());
        WireWriter counting = WireWriter.to(checked);
        StateMachineCodec.write(machine, counting.asStream());
        counting.flush();
        int length = Math.toIntExact(counting.total());
        WireWriter head = WireWriter.create()
                .writeInt(MAGIC)
                .writeInt((int) checked.getChecksum().getValue())
                .writeCount(length);
        return new SnapshotFrame(machine, head.toBytes(), length);
    }

    /** How many bytes {@link #writeTo} writes. */
    public int length() {
        return Math.addExact(head.length, length);
    }

    public void writeTo(OutputStream out) throws IOException {
        out.write(head);
        StateMachineCodec.write(machine, out);
    }

    /**
     * Reads a frame of so many bytes.
     *
     * @throws MalformedException where it is damaged
     * @throws NewerRulesException where it is whole, and in the format of a later release
     */
    public static StateMachine read(InputStream in, int frameBytes) throws IOException {
        WireReader reader = WireReader.of(in, frameBytes);
        int magic = reader.readInt();
        if (magic != MAGIC) {
            throw new MalformedException(
                    String.format(Locale.ROOT, "a snapshot must begin with %08x, began with %08x", MAGIC, magic));
        }
        int expected = reader.readInt();
        int length = reader.readCount(Integer.MAX_VALUE);
        if (length != reader.remaining()) {
            throw new MalformedException("a snapshot must have " + length + " bytes, had " + reader.remaining());
        }
        CheckedInputStream checked = new CheckedInputStream(reader.asStream(), new CRC32C());
        try {
            StateMachine machine = StateMachineCodec.read(checked, length);
            requireChecksum(checked, expected);
            return machine;
        } catch (NewerRulesException e) {
            requireChecksum(checked, expected); // or a damaged one would pass for a newer one
            throw e;
        }
    }

    /** One of newer rules is not read to its end before. */
    private static void requireChecksum(CheckedInputStream checked, int expected) throws IOException {
        checked.transferTo(OutputStream.nullOutputStream());
        if ((int) checked.getChecksum().getValue() != expected) {
            throw new MalformedException("the checksum of a snapshot does not fit");
        }
    }
}
