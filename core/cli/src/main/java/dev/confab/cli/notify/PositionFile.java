package dev.confab.cli.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.replica.DurableFile;
import dev.confab.internal.text.UserText;
import dev.confab.model.Token;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The file that keeps the {@link Position}, locked against other instances until it is closed. Confined to one thread. */
final class PositionFile implements AutoCloseable {

    private static final int BYTES_MAX = 1 << 20;

    private final Path file;
    private final FileChannel lock;

    /** The file's JSON. */
    public record Stored(String cluster, String prefix, String position, long seenRevision, Instant seenTime) {}

    private PositionFile(Path file, FileChannel lock) {
        this.file = file;
        this.lock = lock;
    }

    /** The lock is on a second file, because each save replaces the first. */
    static PositionFile lock(Path file) {
        try {
            Path real = Files.exists(file) ? file.toRealPath() : file;
            FileChannel channel = FileChannel.open(Path.of(real + ".lock"), CREATE, WRITE);
            if (!tryLock(channel)) {
                channel.close();
                throw new FatalException("another confab notify uses the position file " + file
                        + "; stop it, or give each instance its own --position-file");
            }
            return new PositionFile(file, channel);
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** Empty if there is no file. */
    Optional<Position> load() {
        try (InputStream in = Files.newInputStream(file)) {
            Stored stored = JsonObject.parse(UserText.decodeReplacing(in.readNBytes(BYTES_MAX)))
                    .as(Stored.class);
            return Optional.of(new Position(
                    stored.cluster(),
                    stored.prefix(),
                    Token.parse(stored.position()),
                    stored.seenRevision(),
                    stored.seenTime()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unusable(file, e);
        } catch (IllegalArgumentException e) { // its message may quote the file, which may be that of the URL
            throw new FatalException("expected a position of confab notify in " + file + ", found other content;"
                    + " check --position-file, or delete a damaged file to begin at the newest commit");
        }
    }

    /** A crash leaves either the old position or the new one. An interrupt does not prevent it, or a delivered event would be repeated. */
    void save(Position position) {
        Stored stored = new Stored(
                position.cluster(),
                position.prefix(),
                position.token().toString(),
                position.seenRevision(),
                position.seenTime());
        try {
            DurableFile.replaceUserFile(file, out -> out.write((Json.write(stored) + "\n").getBytes(UTF_8)));
        } catch (IOException e) {
            if (!Thread.interrupted()) {
                throw unusable(file, e);
            }
            save(position);
            Thread.currentThread().interrupt();
        }
    }

    private static FatalException unusable(Path file, IOException cause) {
        return new FatalException(
                "cannot keep the position in " + file + " (" + cause.getClass().getSimpleName()
                        + "); give --position-file FILE in a writable, persistent directory");
    }

    @Override
    public String toString() {
        return file.toString();
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
