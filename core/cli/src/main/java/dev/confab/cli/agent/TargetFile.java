package dev.confab.cli.agent;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.confab.internal.disk.Renames;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file that another program reads. It is replaced by renames, so no reader sees half of it. Until the program has reloaded, the old
 * file stays as a backup, which after a kill also shows that a reload is due. If there was no old file, the backup is an empty directory.
 *
 * <p>The names of these helper files begin with a dot, so that {@code include *.conf} misses them. Immutable.
 *
 * @param newMode the permissions that it gets if it does not exist
 */
record TargetFile(Path path, Set<PosixFilePermission> newMode) {

    TargetFile followLinks(Path named) throws IOException {
        boolean exists = Files.exists(named, NOFOLLOW_LINKS);
        if (exists && !Files.isRegularFile(named)) {
            throw new IOException("not a regular file");
        }
        return new TargetFile(exists ? named.toRealPath() : named, newMode);
    }

    boolean hasContent(byte[] content) throws IOException {
        return Files.exists(path)
                && Files.size(path) == content.length
                && Arrays.equals(Files.readAllBytes(path), content);
    }

    boolean isWorldReadable() throws IOException {
        return isPosix() && permissions().contains(PosixFilePermission.OTHERS_READ);
    }

    /** @throws RejectedException if the check fails; the file is unchanged then */
    void replace(byte[] content, @Nullable ShellCommand check, boolean needsReload)
            throws IOException, InterruptedException {
        // The JDK makes it private. A check may choose its parser by the file's extension.
        Path temporary =
                Files.createTempFile(path.getParent(), prefix(), check == null ? "" : "." + path.getFileName());
        try {
            Files.write(temporary, content, WRITE, SYNC);
            if (check != null) {
                check.run(temporary);
            }
            if (isPosix()) {
                copyAccess(Files.getFileAttributeView(temporary, PosixFileAttributeView.class));
            }
            if (needsReload && !isReloadDue()) {
                var unused = Files.exists(path) ? Files.createLink(backup(), path) : Files.createDirectory(backup());
            }
            Renames.move(temporary, path, ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Fails if this user may not set the owner or the group: other ones could lock the program out, or let others in. */
    private void copyAccess(PosixFileAttributeView temporary) throws IOException {
        if (Files.exists(path)) {
            PosixFileAttributes wanted = Files.readAttributes(path, PosixFileAttributes.class);
            temporary.setGroup(wanted.group());
            temporary.setOwner(wanted.owner());
        }
        temporary.setPermissions(permissions());
    }

    boolean isReloadDue() {
        return Files.exists(backup());
    }

    void onReloaded() throws IOException {
        Files.deleteIfExists(backup());
    }

    /** Returns whether there was an old file to put back. A reload stays due. */
    boolean restore() throws IOException {
        if (Files.isDirectory(backup()) || Files.isSameFile(backup(), path)) {
            return false;
        }
        Renames.move(Files.createLink(path.resolveSibling(prefix() + 0), backup()), path, ATOMIC_MOVE);
        return true;
    }

    /** Deletes those that a killed agent has left. They may hold secrets. */
    void deleteTemporaries() throws IOException {
        DirectoryStream.Filter<Path> isTemporary =
                file -> String.valueOf(file.getFileName()).startsWith(prefix());
        try (DirectoryStream<Path> left = Files.newDirectoryStream(path.getParent(), isTemporary)) {
            for (Path file : left) {
                Files.deleteIfExists(file);
            }
        }
    }

    private String prefix() {
        return "." + path.getFileName() + ".confab-new-";
    }

    private Path backup() {
        return path.resolveSibling("." + path.getFileName() + ".confab-old");
    }

    private Set<PosixFilePermission> permissions() throws IOException {
        return Files.exists(path) ? Files.getPosixFilePermissions(path) : newMode;
    }

    private boolean isPosix() {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
