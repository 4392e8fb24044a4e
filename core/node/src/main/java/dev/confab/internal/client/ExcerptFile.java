package dev.confab.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.disk.PrivateFiles;
import dev.confab.internal.layers.Excerpt;
import dev.confab.internal.replica.DelayedExecutor;
import dev.confab.internal.replica.DurableFile;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.internal.state.codec.StateCodec;
import dev.confab.internal.text.Log;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A client's copy on disk, with which it starts in an outage. Its name and its first line differ from those of a replica, a bundle and
 * a backup, so that nothing takes it for a whole state. Each list of layers has a file of its own, and beside it a note of
 * the URL that it is from and one of its {@link LeftHistories}. Thread-safe.
 */
final class ExcerptFile {

    private static final byte[] FIRST_LINE = "confab excerpt 1\n".getBytes(UTF_8);
    private static final int NAME_BYTES = 8;
    private static final int NOTE_BYTES_MAX = 8 << 10;
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration WRITE_MAX = Duration.ofHours(1);
    private static final Pattern OWN_FILES = Pattern.compile("client(/[0-9a-f]{16}\\.[^/]+)?");
    private static final Log LOG = Log.of(ExcerptFile.class);

    private final PeerId client;
    private final Path dataDirectory;
    private final Path directory;
    private final Path file;
    private final Path note;
    private final Path leftFile;
    private final List<URI> urls;
    private final Path temporary;
    private final DelayedExecutor disk;
    private final AtomicReference<@Nullable Copy> unwritten = new AtomicReference<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final AtomicBoolean isUrlNoted = new AtomicBoolean();
    private volatile @Nullable String failure;

    record Copy(URI url, State excerpt, LeftHistories left) {}

    enum When {
        SOON,
        /** For an excerpt of which only the head is new. */
        AT_CLOSE
    }

    ExcerptFile(PeerId client, Path dataDirectory, ClientSettings settings, DelayedExecutor disk) {
        byte[] hash =
                Sha256.digest().digest(String.join("\n", settings.layers()).getBytes(UTF_8));
        String name = HexFormat.of().formatHex(hash, 0, NAME_BYTES);
        this.client = client;
        this.dataDirectory = dataDirectory;
        this.directory = dataDirectory.resolve("client");
        this.file = directory.resolve(name + ".excerpt");
        this.note = directory.resolve(name + ".url");
        this.leftFile = directory.resolve(name + ".left");
        this.urls = settings.urls();
        this.temporary =
                directory.resolve(file.getFileName() + "." + Long.toHexString(new SecureRandom().nextLong()) + ".tmp");
        this.disk = disk;
    }

    Path path() {
        return file;
    }

    /** Where this client notes how it fared with candidates. The candidates themselves are never written. */
    Path trialsPath() {
        return directory.resolve(file.getFileName().toString().replace(".excerpt", "." + client + ".trials"));
    }

    /** Returns {@link State#EMPTY} if there is no usable copy. Blocks on the disk. */
    State load() {
        prepareDirectory();
        isUrlNoted.set(notedUrl().filter(urls::contains).isPresent());
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            if (!Arrays.equals(in.readNBytes(FIRST_LINE.length), FIRST_LINE)) {
                throw new IOException("it is no copy of a client of this release");
            }
            return StateCodec.read(in, Files.size(file) - FIRST_LINE.length);
        } catch (NoSuchFileException e) {
            return State.EMPTY;
        } catch (IOException | RuntimeException e) {
            LOG.warn("[{}] cannot use {} ({}), and fetches its layers anew", client, file, e.toString());
            return State.EMPTY;
        }
    }

    private void prepareDirectory() {
        try {
            createDirectories();
        } catch (IOException e) {
            LOG.debug("[{}] cannot create {}; the first write warns of it", client, directory, e);
        }
        PrivateFiles.tighten(dataDirectory, OWN_FILES).ifPresent(warning -> LOG.warn("[{}] {}", client, warning));
    }

    private void createDirectories() throws IOException {
        PrivateFiles.createDirectory(dataDirectory);
        PrivateFiles.createDirectory(directory);
    }

    /** The URL that the copy is from, if that is known and none of the client's. Blocks on the disk. */
    Optional<URI> otherUrl() {
        return notedUrl().filter(noted -> !urls.contains(noted));
    }

    /** Empty if the note is damaged or missing, as beside a copy of 0.8.0. */
    private Optional<URI> notedUrl() {
        try (InputStream in = Files.newInputStream(note)) {
            return Optional.of(ApiUrl.parse("the note", new String(in.readNBytes(NOTE_BYTES_MAX), UTF_8)));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Records that the URL leads to the cluster of that copy, unless the note names one of the client's already. Does not block. */
    void noteUrl(Copy copy) {
        if (!isUrlNoted.getAndSet(true)) {
            keep(copy, When.SOON);
        }
    }

    /** Returns none if they cannot be read. Blocks on the disk. */
    LeftHistories loadLeft() {
        try {
            return LeftHistories.parse(readLeft());
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "[{}] cannot use {} ({}), and returns to no history that it has left",
                    client,
                    leftFile,
                    e.toString());
            return LeftHistories.NONE;
        }
    }

    private String readLeft() throws IOException {
        try (InputStream in = Files.newInputStream(leftFile)) {
            return new String(in.readNBytes(NOTE_BYTES_MAX), UTF_8);
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /** Writes that copy, or a later one in its place. Does not block. */
    void keep(Copy copy, When when) {
        unwritten.set(copy);
        if (when == When.SOON) {
            schedule(INTERVAL);
        }
    }

    private void schedule(Duration delay) {
        if (isScheduled.compareAndSet(false, true)) {
            disk.runUnlessShutDown(this::flush, delay);
        }
    }

    /** On the disk's thread. */
    void flush() {
        isScheduled.set(false);
        Copy copy = unwritten.get();
        if (copy == null) {
            return;
        }
        try {
            write(copy.url(), copy.excerpt(), copy.left().text());
            unwritten.compareAndSet(copy, null);
            failure = null;
        } catch (IOException e) {
            failed(e);
            schedule(RETRY_DELAY);
        }
    }

    /** Several processes may share the directory, so each has a temporary file of its own. */
    private void write(URI url, State excerpt, String left) throws IOException {
        createDirectories();
        if (!left.equals(readLeft())) { // first, or a crash could leave the client without its way back
            DurableFile.replaceThrough(temporary, leftFile, out -> out.write(left.getBytes(UTF_8)));
        }
        DurableFile.replaceThrough(temporary, file, out -> {
            out.write(FIRST_LINE);
            StateCodec.write(Excerpt.withoutRollouts(excerpt), out);
        });
        if (!notedUrl().equals(Optional.of(url))) {
            DurableFile.replaceThrough(temporary, note, out -> out.write((url + "\n").getBytes(UTF_8)));
        }
        deleteLeftovers();
    }

    /** Deletes the temporary files of processes that were killed while they wrote. */
    private void deleteLeftovers() throws IOException {
        FileTime old = FileTime.from(Files.getLastModifiedTime(file).toInstant().minus(WRITE_MAX));
        try (DirectoryStream<Path> others = Files.newDirectoryStream(directory, "*.excerpt.*.tmp")) {
            for (Path other : others) {
                if (Files.getLastModifiedTime(other).compareTo(old) < 0) {
                    Files.delete(other);
                }
            }
        } catch (NoSuchFileException e) {
            // another process has renamed or deleted it; the next write deletes the rest
        }
    }

    /** Why the last write failed; empty while the disk works. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    private void failed(IOException cause) {
        String text = "cannot write " + file + " (" + cause
                + "), which a start in an outage needs; free space there, or make it writable";
        if (failure == null) {
            LOG.warn("[{}] {}", client, text);
        }
        failure = text;
    }
}
