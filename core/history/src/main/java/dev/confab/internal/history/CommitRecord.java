package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.HeadCodec;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.DroppedSchedule;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.CommitCodec;
import dev.confab.model.VersionedValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A commit with the values that it replaced, by the index of its change; null where the key did not exist. Immutable.
 *
 * <p>Its bytes: the format's version, the commit, the replaced values.
 */
public record CommitRecord(Commit commit, List<@Nullable VersionedValue> replaced) {

    private static final int FORMAT = 1;

    static CommitRecord of(State before, Commit commit) {
        List<@Nullable VersionedValue> replaced =
                new ArrayList<>(commit.changes().size());
        for (Change change : commit.changes()) {
            replaced.add(before.namespace(change.namespace()).lookup(change.key()));
        }
        return new CommitRecord(commit, Collections.unmodifiableList(replaced));
    }

    /** See {@link DroppedSchedule#keys}. */
    SortedMap<String, List<String>> droppedKeys() {
        return DroppedSchedule.keys(commit, replaced);
    }

    byte[] encode() {
        WireWriter writer = WireWriter.create();
        writer.writeByte(FORMAT);
        writer.writeSized(sized -> CommitCodec.write(sized, commit));
        for (VersionedValue old : replaced) {
            writer.writeBoolean(old != null);
            if (old != null) {
                writer.writeString(old.value());
                writer.writeVarLong(old.version()).writeVarLong(old.revision());
            }
        }
        return writer.toBytes();
    }

    /** Throws {@link MalformedException} where the bytes are not those of a recorded commit. */
    static CommitRecord decode(byte[] bytes) {
        WireReader reader = afterFormat(WireReader.of(bytes));
        Commit commit = CommitCodec.decode(reader.readBytes(reader.remaining()));
        List<@Nullable VersionedValue> replaced =
                new ArrayList<>(commit.changes().size());
        for (int i = 0; i < commit.changes().size(); i++) {
            replaced.add(reader.readBoolean() ? readValue(reader) : null);
        }
        reader.expectEnd();
        return new CommitRecord(commit, Collections.unmodifiableList(replaced));
    }

    /** The head alone, without the rest. */
    static Head head(byte[] bytes) {
        WireReader reader = afterFormat(WireReader.of(bytes));
        reader.readCount(Integer.MAX_VALUE);
        reader.readByte(); // the commit's own format
        return HeadCodec.read(reader);
    }

    /**
     * Passes each change with the value that it replaced to the action, and returns the commit without changes. The replaced values follow
     * all changes, so this takes two readers of the same record.
     */
    static Commit scan(WireReader changes, WireReader replaced, BiConsumer<Change, Optional<String>> action)
            throws IOException {
        afterFormat(changes).readCount(Integer.MAX_VALUE);
        int commitBytes = afterFormat(replaced).readCount(replaced.remaining());
        replaced.asStream().skipNBytes(commitBytes);
        return CommitCodec.scan(
                changes,
                change -> action.accept(
                        change,
                        replaced.readBoolean() ? Optional.of(readValue(replaced).value()) : Optional.empty()));
    }

    private static WireReader afterFormat(WireReader reader) {
        int format = reader.readByte();
        if (format != FORMAT) {
            throw new MalformedException("a recorded commit of format " + FORMAT + " was expected, format " + format
                    + " came; it was written by another release");
        }
        return reader;
    }

    private static VersionedValue readValue(WireReader reader) {
        return new VersionedValue(reader.readString(reader.remaining()), reader.readVarLong(), reader.readVarLong());
    }
}
