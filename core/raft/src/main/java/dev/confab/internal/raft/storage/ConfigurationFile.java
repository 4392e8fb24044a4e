package dev.confab.internal.raft.storage;

import dev.confab.internal.disk.FormatVersion;
import dev.confab.internal.journal.Checksum;
import dev.confab.internal.journal.Disk;
import io.atomix.protocols.raft.storage.system.Configuration;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Who votes, on disk: kept twice, replaced whole and checksummed. The engine overwrites its own in place. Where both copies are
 * damaged this voter does not know who votes, and the founding does not say so any more. Confined to one thread.
 *
 * <p>Format 1 has neither a name nor a number in front. Each later one begins with {@link #MAGIC} and its number.
 */
public final class ConfigurationFile {

    public static final String NAME = "configuration";
    public static final String COPY = "configuration.copy";

    static final long MAGIC = 0x434F_4E46_4142_4346L; // CONFABCF

    private static final int FORMAT = 1;

    private final Disk disk;
    private @Nullable Configuration current;

    private ConfigurationFile(Disk disk, @Nullable Configuration current) {
        this.disk = disk;
        this.current = current;
    }

    /** Opens the file. A damaged copy is set aside, and written again from the other: the voters may never change again. */
    public static ConfigurationFile open(Disk disk) throws IOException {
        Configuration found = readOrSetAside(disk, NAME);
        Configuration copy = readOrSetAside(disk, COPY);
        Configuration known = found == null ? copy : found;
        ConfigurationFile file = new ConfigurationFile(disk, known);
        if (known != null && (found == null || copy == null)) {
            file.write(known);
        }
        return file;
    }

    /** Reads it and changes nothing; null where there is none that can be read. */
    public static @Nullable Configuration peek(Disk disk) throws IOException {
        Configuration found = read(disk, NAME);
        return found == null ? read(disk, COPY) : found;
    }

    /** Throws {@link dev.confab.internal.disk.NewerFormatException} where a later release wrote one of the copies. */
    static void requireKnownFormat(Disk disk) throws IOException {
        body(disk, NAME);
        body(disk, COPY);
    }

    /** Null where there is none, or none that could be read. */
    @Nullable
    Configuration current() {
        return current;
    }

    /** Durable when it returns. The first copy is never behind the second. */
    public void write(Configuration configuration) throws IOException {
        byte[] content = Checksum.append(RaftSerializers.STORAGE_NAMESPACE.serialize(configuration));
        disk.replace(NAME, content);
        disk.replace(COPY, content);
        current = configuration;
    }

    private static @Nullable Configuration readOrSetAside(Disk disk, String name) throws IOException {
        Configuration found = read(disk, name);
        if (found == null && disk.exists(name)) {
            disk.rename(name, name + ".damaged");
            disk.forceNames();
        }
        return found;
    }

    private static @Nullable Configuration read(Disk disk, String name) throws IOException {
        byte[] body = body(disk, name);
        return body == null ? null : RaftSerializers.STORAGE_NAMESPACE.deserialize(body);
    }

    /** Null where it is missing or damaged; fails where a later release wrote it. */
    private static byte @Nullable [] body(Disk disk, String name) throws IOException {
        if (!disk.exists(name)) {
            return null;
        }
        ByteBuffer bytes = disk.read(name);
        byte[] body = Checksum.strip(bytes.array());
        if (body != null && body.length >= Long.BYTES + Integer.BYTES && bytes.getLong(0) == MAGIC) {
            FormatVersion.require(name, bytes.getInt(Long.BYTES), FORMAT);
        }
        return body;
    }
}
