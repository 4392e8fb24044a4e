package dev.confab.cli.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The mode, owner and group of a file; the last two are null for a new file. Immutable. */
record FileAccess(
        Set<PosixFilePermission> mode,
        @Nullable UserPrincipal owner,
        @Nullable GroupPrincipal group) {

    static FileAccess ofMode(String octal) {
        if (!octal.matches("0?[4-7][0-7]{2}")) {
            throw new IllegalArgumentException("--mode must let the owner read, in octal, such as 640; was " + octal);
        }
        StringBuilder letters = new StringBuilder();
        for (int bit = 0; bit < 9; bit++) {
            letters.append((Integer.parseInt(octal, 8) & (0400 >> bit)) != 0 ? "rwx".charAt(bit % 3) : '-');
        }
        return new FileAccess(PosixFilePermissions.fromString(letters.toString()), null, null);
    }

    static FileAccess of(Path file) throws IOException {
        PosixFileAttributes found = Files.readAttributes(file, PosixFileAttributes.class);
        return new FileAccess(found.permissions(), found.owner(), found.group());
    }

    /** False on Windows. */
    static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Fails if this user may not set the owner or the group: other ones could lock the program out, or let others in. */
    void applyTo(Path file) throws IOException {
        if (isPosix(file)) {
            PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
            if (owner != null && group != null) {
                view.setGroup(group);
                view.setOwner(owner);
            }
            view.setPermissions(mode);
        }
    }
}
