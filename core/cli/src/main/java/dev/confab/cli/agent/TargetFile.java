package dev.confab.cli.agent;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.confab.internal.disk.Renames;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file that another program reads. It is replaced by renames, so no reader sees half of it. Until the program has reloaded, the old
 * file stays as a backup, which after a kill also shows that a reload is due. If there was no old file, the backup is an empty directory.
 * If the program was not running, another empty directory marks its reload as pending, also for the agent's next start.
 *
 * <p>These helper files are hidden and lack the extension, so that {@code *.conf} misses them, and they never hold unchecked content.
 * Confined to one thread.
 */
final class TargetFile {
    /** Of a file that the agent has not written. A larger one is not read, and is not watched until it is replaced. */
    private static final long FOUND_BYTES_MAX = 16 << 20;

    private final Path named;
    private Path path; // without links
    private byte @Nullable [] left; // what the last attempt has left on disk, to notice an edit; null if no file
    private byte @Nullable [] accepted; // what comes back after a deletion: the last good content, never an edit
    private byte @Nullable [] loaded; // what the program had before its reload became pending; null if unknown
    private FileAccess acceptedAccess;
    private @Nullable RejectedException drift;

    /** @param access what it gets if it has never existed */
    TargetFile(Path named, FileAccess access) {
        this.named = named;
        this.path = named;
        this.acceptedAccess = access;
    }

    /** Begins an attempt to install that content, and returns whether the file has it already. */
    boolean begin(byte[] content) throws IOException {
        drift = null;
        locate();
        deleteTemporaries();
        left = read(content);
        if (accepted == null) { // an agent may start while the value is bad
            accept(left);
        }
        return wasLeftWith(content) && Arrays.equals(accepted, content); // an edit was neither checked nor reloaded
    }

    /** Ends an attempt that has passed. */
    void onInstalled(byte[] content) throws IOException {
        accept(left == null ? null : content);
    }

    private void accept(byte @Nullable [] content) throws IOException {
        accepted = content;
        acceptedAccess = access();
    }

    private FileAccess access() throws IOException {
        return FileAccess.isPosix(path) && Files.exists(path) ? FileAccess.of(path) : acceptedAccess;
    }

    private void locate() throws IOException {
        if (Files.isRegularFile(named)) {
            path = named.toRealPath();
        } else if (!Files.exists(named, NOFOLLOW_LINKS)) {
            path = Objects.requireNonNull(named.getParent()).toRealPath().resolve(named.getFileName());
        } else if (Files.exists(named) || Files.exists(path, NOFOLLOW_LINKS)) { // else a link's file was deleted
            throw RejectedException.ofMachine(
                    "the file cannot be replaced: it is a directory, a device or a broken link; remove that, or correct --to");
        }
    }

    private boolean hasContent(byte[] content) throws IOException {
        return Files.exists(path)
                && Files.size(path) == content.length
                && Arrays.equals(Files.readAllBytes(path), content);
    }

    /** Returns what is on disk; if that is the likely content, without a copy or a limit. */
    private byte @Nullable [] read(byte @Nullable [] likely) throws IOException {
        if (likely != null && hasContent(likely)) {
            return likely;
        }
        return Files.isReadable(path) && Files.size(path) <= FOUND_BYTES_MAX ? Files.readAllBytes(path) : null;
    }

    boolean wasLeftWith(byte[] content) {
        return Arrays.equals(left, content);
    }

    boolean isWorldReadable() throws IOException {
        return FileAccess.isPosix(path) && access().mode().contains(PosixFilePermission.OTHERS_READ);
    }

    /** Writes checked content beside the file, and returns where. */
    Path writeTemporary(byte[] content) throws IOException {
        Path temporary = Files.createTempFile(path.getParent(), prefix(), ""); // the JDK makes it private
        Files.write(temporary, content, WRITE, SYNC);
        access().applyTo(temporary);
        return temporary;
    }

    /** Keeps the present file until {@link #onReloaded}, unless an older one is kept. */
    void backUp() throws IOException {
        if (!isReloadDue()) {
            var unused = Files.exists(path) ? Files.createLink(backup(), path) : Files.createDirectory(backup());
        }
    }

    void replaceBy(Path temporary, byte[] content) throws IOException {
        Renames.move(temporary, path, ATOMIC_MOVE);
        left = content;
        Log.of(Agent.class).info("wrote {}", named);
    }

    boolean isReloadDue() {
        return Files.exists(backup());
    }

    /** Whether the content has changed since the reload command last found the program running. */
    boolean isReloadPending() {
        return Files.exists(reloadMark());
    }

    /** Takes the result of a reload command that has passed. */
    void onReloaded(ReloadCommand.Result result) throws IOException {
        if (!isReloadPending()) {
            loaded = accepted;
        }
        if (result == ReloadCommand.Result.RELOADED || Arrays.equals(loaded, left)) {
            Files.deleteIfExists(reloadMark());
        } else if (!isReloadPending()) {
            Files.createDirectory(reloadMark());
        }
        Files.deleteIfExists(backup());
        left = read(left); // a reload may rewrite its file or consume it, which is no edit or deletion
    }

    /** Returns whether there was an old file to put back. A reload stays due. */
    boolean restore() throws IOException {
        if (!Files.isRegularFile(backup()) || (Files.exists(path) && Files.isSameFile(backup(), path))) {
            return false;
        }
        Renames.move(Files.createLink(path.resolveSibling(prefix() + 0), backup()), path, ATOMIC_MOVE);
        left = read(accepted);
        Log.of(Agent.class).info("put the old {} back", named);
        return true;
    }

    /** Writes a deleted file again, and returns whether it has. An edited one stays, and is a {@link #drift}. */
    boolean compareWithDisk() {
        drift = null;
        try {
            if (accepted != null && !Files.exists(named)) {
                writeAgain(accepted);
                return true;
            } else if (left != null && Files.exists(named)) {
                locate();
                requireUnedited();
                acceptedAccess = Arrays.equals(left, accepted) ? access() : acceptedAccess;
            }
        } catch (IOException | RuntimeException e) {
            drift = DiskFaults.explain(path, e);
        }
        return false;
    }

    private void writeAgain(byte[] content) throws IOException {
        locate();
        deleteTemporaries();
        Renames.move(writeTemporary(content), path); // not over a file that an editor has saved meanwhile
        left = content;
        Log.of(Agent.class).warn("{} was deleted; wrote it again", named);
    }

    /** @throws RejectedException if somebody has edited the file since the agent last looked */
    void requireUnedited() throws IOException {
        if (left != null && Files.exists(path) && !hasContent(left)) {
            Files.deleteIfExists(backup()); // if the next change fails, the edit is what comes back
            throw RejectedException.ofMachine(
                    "the file was edited on this machine, and stays so until the next"
                            + " change or the agent's next start; put the edit into the cluster, or delete the file to undo it");
        }
    }

    /** Why the file is not as the agent has left it; null if it is. */
    @Nullable
    RejectedException drift() {
        return drift;
    }

    /** Also those that a killed agent has left. They may hold secrets. */
    void deleteTemporaries() throws IOException {
        DirectoryStream.Filter<Path> isTemporary =
                file -> String.valueOf(file.getFileName()).startsWith(prefix());
        try (DirectoryStream<Path> found = Files.newDirectoryStream(path.getParent(), isTemporary)) {
            for (Path file : found) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Without links, as far as it is known. */
    Path path() {
        return path;
    }

    private String prefix() {
        return "." + path.getFileName() + ".confab-new-";
    }

    private Path backup() {
        return path.resolveSibling("." + path.getFileName() + ".confab-old");
    }

    private Path reloadMark() {
        return path.resolveSibling("." + path.getFileName() + ".confab-reload-pending");
    }
}
