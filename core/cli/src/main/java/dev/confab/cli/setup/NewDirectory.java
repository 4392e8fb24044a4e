package dev.confab.cli.setup;

import dev.confab.cli.RefusedException;
import dev.confab.cli.TemporaryDirectory;
import dev.confab.format.ConfigFile;
import dev.confab.internal.disk.PrivateFiles;
import dev.confab.internal.disk.Renames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** A directory that does not exist yet. It appears with all its files or not at all, and only its owner can use it. */
record NewDirectory(Path path) {

    /** @throws RefusedException if the name is taken */
    NewDirectory {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new RefusedException(path + " exists, and may have keys or data that are in use; nothing was written."
                    + " Move it away to begin anew, or see confab issue --help");
        }
    }

    /** @param files the texts by relative path, with slashes */
    void write(Map<String, String> files, Consumer<String> warnings) {
        Path parent = Objects.requireNonNull(path.toAbsolutePath().getParent());
        try (TemporaryDirectory work =
                new TemporaryDirectory(Files.createTempDirectory(parent, ".confab-"), warnings)) {
            Path draft = PrivateFiles.createDirectory(work.path().resolve("draft"));
            if (!makePrivate(draft)) {
                warnings.accept("this file system cannot keep other users from the keys in " + path + "; move it");
            }
            for (Map.Entry<String, String> entry : files.entrySet()) {
                Path file = draft.resolve(entry.getKey());
                PrivateFiles.createDirectory(Objects.requireNonNull(file.getParent()));
                ConfigFile.replace(file, entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
            Renames.move(draft, path);
        } catch (IOException | UncheckedIOException e) {
            throw new RefusedException("cannot make " + path.toAbsolutePath() + " (" + e + "); nothing was written");
        }
    }

    /** Returns whether it is private now. Windows has access lists in place of modes, and some mounts ignore modes. */
    private static boolean makePrivate(Path directory) throws IOException {
        if (PrivateFiles.hasModes(directory)) {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory))
                    .endsWith("------");
        }
        AclFileAttributeView access = Files.getFileAttributeView(directory, AclFileAttributeView.class);
        if (access == null || !Files.getFileStore(directory).supportsFileAttributeView(AclFileAttributeView.class)) {
            return false;
        }
        access.setAcl(List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(access.getOwner())
                .setPermissions(AclEntryPermission.values())
                .setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
                .build()));
        return true;
    }
}
