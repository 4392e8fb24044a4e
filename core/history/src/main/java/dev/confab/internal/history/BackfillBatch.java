package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.HeadCodec;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.MessageReader;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.model.ChainMismatchException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive commits on their way from one node's history to another's, who has none of them. Immutable by agreement.
 *
 * <p>Its bytes: the format's version, the head before and its time, the records, each with its length in front, a checksum of all that:
 * the values that a commit replaced are not under the chain.
 *
 * @param before the head to which the first of them was added
 * @param beforeMillis the time of that one
 * @param records as they were encoded, oldest first
 */
record BackfillBatch(Head before, long beforeMillis, List<byte[]> records) {

    /** Where there are none. */
    static final BackfillBatch NONE = new BackfillBatch(Head.EMPTY, 0, List.of());

    private static final int FORMAT = 1;

    /**
     * Which of them are wanted: those up to that revision, newest first, as many as go into that many bytes, or one. Immutable.
     *
     * <p>Its bytes: the format's version, the revision, the bytes.
     */
    record Question(long upTo, long bytesMax) {

        byte[] encode() {
            return WireWriter.create()
                    .writeByte(FORMAT)
                    .writeVarLong(upTo)
                    .writeVarLong(bytesMax)
                    .toBytes();
        }

        static Question decode(byte[] bytes) {
            Question question = MessageReader.read(
                    WireReader.of(bytes),
                    "requests for earlier commits",
                    FORMAT,
                    reader -> new Question(reader.readVarLong(), reader.readVarLong()));
            if (question.upTo < 0 || question.bytesMax < 0) {
                throw new MalformedException("revision and bytes must be >= 0, were " + question);
            }
            return question;
        }
    }

    byte[] encode() {
        WireWriter writer = WireWriter.create().writeByte(FORMAT);
        HeadCodec.write(writer, before);
        writer.writeVarLong(beforeMillis).writeCount(records.size());
        records.forEach(writer::writeBytes);
        byte[] told = writer.toBytes();
        return ByteBuffer.allocate(told.length + Integer.BYTES)
                .put(told)
                .putInt(SegmentFile.checksum(told, 0, told.length))
                .array();
    }

    static BackfillBatch decode(byte[] bytes) {
        int length = bytes.length - Integer.BYTES;
        if (length < 0 || ByteBuffer.wrap(bytes).getInt(length) != SegmentFile.checksum(bytes, 0, length)) {
            throw new MalformedException("their checksum is not that of their bytes");
        }
        return MessageReader.read(WireReader.of(bytes, length), "earlier commits", FORMAT, BackfillBatch::read);
    }

    private static BackfillBatch read(WireReader reader) {
        Head before = HeadCodec.read(reader);
        long beforeMillis = reader.readVarLong();
        List<byte[]> records = reader.readList(reader.remaining(), () -> reader.readBytes(reader.remaining()));
        return new BackfillBatch(before, beforeMillis, records);
    }

    /**
     * Returns the commits, each of which was checked to be the one after the one before it.
     *
     * @throws ChainMismatchException where one is not
     * @throws MalformedException where one cannot be read
     */
    List<CommitRecord> chained() {
        List<CommitRecord> chained = new ArrayList<>(records.size());
        Head last = before;
        for (byte[] record : records) {
            CommitRecord commitRecord = CommitRecord.decode(record);
            commitRecord.commit().requireFollows(last);
            chained.add(commitRecord);
            last = commitRecord.commit().head();
        }
        return chained;
    }

    /** How many there are, and after which head. */
    @Override
    public String toString() {
        return "Earlier[" + records.size() + " commits after " + before + "]";
    }
}
