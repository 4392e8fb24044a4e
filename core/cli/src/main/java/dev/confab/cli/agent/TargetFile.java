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
 * A file that another program reads. It is replaced by renames, so no reader sees half of it. From before a rename until the program has
 * reloaded, the old file stays under a second name: that is the way back, and after a kill the sign that a reload is due.
 *
 * <p>The names of the helper files begin with a dot, so that {@code include *.conf} misses them. Immutable.
 *
 * @param newMode the permissions that it gets if it does not exist
 */
record TargetFile(Path path, Set<PosixFilePermission> newMode) {

    /** Returns the file that this name leads to now, through symbolic links. */
    TargetFile at(Path named) throws IOException {
        boolean exists = Files.exists(named, NOFOLLOW_LINKS);
        if (exists && !Files.isRegularFile(named)) {
            throw new IOException("not a regular file");
        }
        return new TargetFile(exists ? named.toRealPath() : named, newMode);
    }

    boolean holds(byte[] content) throws IOException {
        return Files.exists(path)
                && Files.size(path) == content.length
                && Arrays.equals(Files.readAllBytes(path), content);
    }

    boolean isWorldReadable() throws IOException {
        return isPosix()
                && (Files.exists(path) ? Files.getPosixFilePermissions(path) : newMode)
                        .contains(PosixFilePermission.OTHERS_READ);
    }

    /** @throws Refusal if the check fails; the file is as it was then */
    void replace(byte[] content, @Nullable Hook check, boolean needsReload) throws IOException, InterruptedException {
        // The JDK makes it private. It ends as the file does, since a check may choose its parser by that.
        Path draft = Files.createTempFile(path.getParent(), ".confab-", "." + path.getFileName());
        try {
            Files.write(draft, content, WRITE, SYNC);
            if (check != null) {
                check.run(draft);
            }
            if (isPosix()) {
                copyAccess(Files.getFileAttributeView(draft, PosixFileAttributeView.class));
            }
            if (needsReload && !isReloadDue()) {
                var unused = Files.exists(path) ? Files.createLink(old(), path) : Files.createFile(old());
            }
            Renames.move(draft, path, ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Fails if this user may not give the draft away: another owner or group could lock the program out, or let others in. */
    private void copyAccess(PosixFileAttributeView draft) throws IOException {
        PosixFileAttributes present = draft.readAttributes();
        PosixFileAttributes wanted =
                Files.exists(path) ? Files.readAttributes(path, PosixFileAttributes.class) : present;
        if (!wanted.group().equals(present.group()) || !wanted.owner().equals(present.owner())) {
            draft.setGroup(wanted.group());
            draft.setOwner(wanted.owner());
        }
        draft.setPermissions(Files.exists(path) ? wanted.permissions() : newMode);
    }

    boolean isReloadDue() {
        return Files.exists(old());
    }

    void onReloaded() throws IOException {
        Files.deleteIfExists(old());
    }

    /** Returns whether there was an old file to put back. A reload stays due. */
    boolean putBack() throws IOException {
        if (Files.size(old()) == 0 || Files.isSameFile(old(), path)) {
            return false;
        }
        Path link = path.resolveSibling(".confab-0." + path.getFileName());
        Renames.move(Files.createLink(link, old()), path, ATOMIC_MOVE);
        return true;
    }

    /** Deletes those that a killed agent has left. They may hold secrets. */
    void deleteDrafts() throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(path.getParent(), ".confab-[0-9]*")) {
            for (Path draft : drafts) {
                if (draft.toString().endsWith("." + path.getFileName())) {
                    Files.deleteIfExists(draft);
                }
            }
        }
    }

    private Path old() {
        return path.resolveSibling(".confab-old." + path.getFileName());
    }

    private boolean isPosix() {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
