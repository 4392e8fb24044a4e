package dev.confab.internal.gossip.membership;

import dev.confab.internal.gossip.membership.FormationMessage.Candidacy;
import dev.confab.internal.gossip.membership.FormationMessage.Candidate;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.MessageReader;
import dev.confab.internal.gossip.wire.UnknownMessageException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import java.util.Optional;

/** The bytes of a {@link FormationMessage}, and of a {@link FoundingRecord} for the disk: format version, kind, fields. */
public final class FormationCodec {

    private static final int VERSION = 1;
    private static final int PROBE = 1;
    private static final int UNFORMED = 2;
    private static final int FORMED = 3;
    private static final int CANDIDATE = 4;
    private static final int SEED_TEXT_BYTES_MAX = 2_048;
    private static final int FILE_NAME_BYTES_MAX = 255;
    private static final int OBJECTION_CHARS_MAX = 1_000;

    private FormationCodec() {}

    /** Returns the message's bytes. */
    public static byte[] encode(FormationMessage message) {
        WireWriter writer = WireWriter.create().writeByte(VERSION);
        if (message instanceof FormationMessage.Probe probe) {
            writer.writeByte(PROBE).writeLong(probe.number());
        } else if (message instanceof FormationMessage.Unformed unformed) {
            writer.writeByte(UNFORMED).writeLong(unformed.number());
            writeCandidacy(writer, unformed.candidacy());
        } else if (message instanceof FormationMessage.Formed formed) {
            writer.writeByte(FORMED).writeLong(formed.number());
            FieldCodecs.writeFounders(writer, formed.record().founders());
        } else if (message instanceof Candidate candidate) {
            writeCandidate(writer.writeByte(CANDIDATE), candidate);
        }
        return writer.toBytes();
    }

    /**
     * Reads a message.
     *
     * @throws MalformedException where the bytes are none
     */
    public static FormationMessage decode(byte[] bytes) {
        return MessageReader.read(WireReader.of(bytes), "formation messages", VERSION, FormationCodec::read);
    }

    /** Returns the record's bytes. */
    public static byte[] encode(FoundingRecord record) {
        WireWriter writer = WireWriter.create().writeByte(VERSION);
        FieldCodecs.writeFounders(writer, record.founders());
        return writer.toBytes();
    }

    /**
     * Reads a whole record.
     *
     * @throws MalformedException where the bytes are none
     */
    public static FoundingRecord decodeRecord(byte[] bytes) {
        WireReader reader = WireReader.of(bytes);
        int version = reader.readByte();
        if (version != VERSION) {
            throw new MalformedException("a founding record must have format " + VERSION + ", has " + version);
        }
        try {
            FoundingRecord record = new FoundingRecord(FieldCodecs.readFounders(reader));
            reader.expectEnd();
            return record;
        } catch (IllegalArgumentException e) { // a name that is none, or one that comes twice
            throw new MalformedException(e.getMessage(), e);
        }
    }

    private static FormationMessage read(WireReader reader) {
        int kind = reader.readByte();
        return switch (kind) {
            case PROBE -> new FormationMessage.Probe(reader.readLong());
            case UNFORMED -> new FormationMessage.Unformed(reader.readLong(), readCandidacy(reader));
            case FORMED ->
                new FormationMessage.Formed(reader.readLong(), new FoundingRecord(FieldCodecs.readFounders(reader)));
            case CANDIDATE -> readCandidate(reader);
            default -> throw new UnknownMessageException("formation messages of kind " + kind);
        };
    }

    private static void writeCandidate(WireWriter writer, Candidate candidate) {
        FoundingTerms terms = candidate.terms();
        String objection = candidate.objection().orElse("");
        FieldCodecs.writeFounder(writer.writeLong(candidate.number()), candidate.self());
        writer.writeCount(terms.founders()).writeBoolean(terms.hasBackups()).writeBoolean(terms.isLastChoice());
        writer.writeString(objection.substring(0, Math.min(objection.length(), OBJECTION_CHARS_MAX)));
        writer.writeString(candidate.newestBackup());
        FieldCodecs.writeFounders(writer, candidate.view());
        writer.writeBoolean(candidate.hasBegun());
    }

    private static Candidate readCandidate(WireReader reader) {
        return new Candidate(
                reader.readLong(),
                FieldCodecs.readFounder(reader),
                new FoundingTerms(reader.readCount(Seed.SEEDS_MAX), reader.readBoolean(), reader.readBoolean()),
                Optional.of(reader.readString(3 * OBJECTION_CHARS_MAX)).filter(text -> !text.isEmpty()),
                reader.readString(FILE_NAME_BYTES_MAX),
                FieldCodecs.readFounders(reader),
                reader.readBoolean());
    }

    private static void writeCandidacy(WireWriter writer, Candidacy candidacy) {
        FieldCodecs.writeFounder(writer, candidacy.self());
        writer.writeList(candidacy.seeds(), WireWriter::writeString);
        FieldCodecs.writeFounders(writer, candidacy.view());
    }

    private static Candidacy readCandidacy(WireReader reader) {
        return new Candidacy(
                FieldCodecs.readFounder(reader),
                reader.readList(Seed.SEEDS_MAX, () -> reader.readString(SEED_TEXT_BYTES_MAX)),
                FieldCodecs.readFounders(reader));
    }
}
