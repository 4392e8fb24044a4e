package dev.confab.internal.state.codec;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.HeadCodec;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Limits;
import dev.confab.model.Limit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** The bytes of a commit on the wire and on disk. The first byte is the format's version. */
public final class CommitCodec {

    private static final int FORMAT = 2;
    private static final int TEXT_BYTES_MAX = (int) Limit.STORE_BYTES.byDefault();
    private static final int CHANGES_MAX = 10_000_000;

    private CommitCodec() {}

    public static byte[] encode(Commit commit) {
        return write(WireWriter.create(), commit).toBytes();
    }

    /** Appends the bytes of {@link #encode}. */
    public static WireWriter write(WireWriter writer, Commit commit) {
        writer.writeByte(FORMAT);
        HeadCodec.write(writer, commit.head());
        writer.writeVarLong(commit.time().toEpochMilli());
        writeCause(writer, commit.cause());
        ClusterSettings settings = commit.newSettings();
        writer.writeBoolean(settings != null);
        if (settings != null) {
            writeSettings(writer, settings);
        }
        return writer.writeList(commit.changes(), CommitCodec::writeChange);
    }

    /** Throws {@link MalformedException} where the bytes are not a commit's. */
    public static Commit decode(byte[] bytes) {
        WireReader reader = WireReader.of(bytes);
        List<Change> changes = new ArrayList<>(1);
        Commit bare = scan(reader, changes::add);
        reader.expectEnd();
        return new Commit(bare.head(), bare.time(), bare.cause(), changes, bare.newSettings());
    }

    /** Passes each change to the action as it is read, and returns the commit without changes. */
    public static Commit scan(WireReader reader, Consumer<Change> action) {
        requireFormat(reader, FORMAT);
        Head head = HeadCodec.read(reader);
        Instant time = Instant.ofEpochMilli(reader.readVarLong());
        Cause cause = readCause(reader);
        ClusterSettings settings = reader.readBoolean() ? readSettings(reader) : null;
        for (int left = reader.readCount(Math.min(CHANGES_MAX, reader.remaining())); left > 0; left--) {
            action.accept(readChange(reader));
        }
        return new Commit(head, time, cause, List.of(), settings);
    }

    public static void writeCause(WireWriter writer, Cause cause) {
        writer.writeString(cause.author()).writeString(cause.node()).writeString(cause.reason());
    }

    static Cause readCause(WireReader reader) {
        try {
            return new Cause(
                    reader.readString(TEXT_BYTES_MAX),
                    reader.readString(TEXT_BYTES_MAX),
                    reader.readString(TEXT_BYTES_MAX));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    static void requireFormat(WireReader reader, int expected) {
        int format = reader.readByte();
        if (format != expected) {
            throw new MalformedException("format " + expected + " was expected, format " + format
                    + " came; it was written by another release");
        }
    }

    static void writeSettings(WireWriter writer, ClusterSettings settings) {
        writeUuid(writer, settings.clusterId());
        writer.writeInt(settings.version());
        writeLimits(writer, settings.limits());
    }

    static ClusterSettings readSettings(WireReader reader) {
        return new ClusterSettings(readUuid(reader), reader.readInt(), readLimits(reader));
    }

    static void writeUuid(WireWriter writer, UUID uuid) {
        writer.writeLong(uuid.getMostSignificantBits()).writeLong(uuid.getLeastSignificantBits());
    }

    static UUID readUuid(WireReader reader) {
        return new UUID(reader.readLong(), reader.readLong());
    }

    static void writeLimits(WireWriter writer, Limits limits) {
        writer.writeCount(Limits.SETTABLE.size());
        for (Limit limit : Limits.SETTABLE) {
            LimitCodec.write(writer, limit).writeLong(limits.max(limit));
        }
    }

    static Limits readLimits(WireReader reader) {
        Limits limits = Limits.DEFAULT;
        int count = reader.readCount(Byte.MAX_VALUE);
        for (int i = 0; i < count; i++) {
            limits = withLimit(limits, LimitCodec.read(reader), reader.readLong());
        }
        return limits;
    }

    private static Limits withLimit(Limits limits, Limit limit, long max) {
        try {
            return limits.with(limit, max);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    private static void writeChange(WireWriter writer, Change change) {
        writer.writeString(change.namespace()).writeString(change.key()).writeVarLong(change.version());
        String value = change.newValue();
        writer.writeBoolean(value != null);
        if (value != null) {
            writer.writeString(value);
        }
    }

    private static Change readChange(WireReader reader) {
        String namespace = reader.readString(TEXT_BYTES_MAX);
        String key = reader.readString(TEXT_BYTES_MAX);
        long version = reader.readVarLong();
        return new Change(namespace, key, version, reader.readBoolean() ? reader.readString(TEXT_BYTES_MAX) : null);
    }
}
