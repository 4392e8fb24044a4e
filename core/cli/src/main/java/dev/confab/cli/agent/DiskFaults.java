package dev.confab.cli.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Says what to do about a file that cannot be replaced. It looks at the disk, since the system's messages are translated. */
final class DiskFaults {
    /** A file system needs some blocks of its own for a new file. */
    private static final long SPARE_BYTES = 64 * 1024;

    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    private DiskFaults() {}

    /** Call it before temporary files are deleted, while a full disk is still full. */
    static RejectedException explain(Path file, Exception cause) {
        return cause instanceof RejectedException explained
                ? explained
                : RejectedException.ofMachine("the file cannot be replaced: " + advice(file, cause));
    }

    private static String advice(Path file, Exception cause) {
        Path directory = Objects.requireNonNullElse(file.getParent(), file);
        if (Files.notExists(directory)) {
            return "its directory " + directory + " is missing; create it";
        } else if (isMountPoint(file)) {
            return "it is mounted by itself, as with subPath or docker -v FILE; mount its directory instead";
        } else if (!Files.isWritable(directory)) {
            return "the agent may not write to " + directory + "; allow that, or mount a writable volume there";
        } else if (directory.toFile().getUsableSpace() < SPARE_BYTES) {
            return "its disk is full; free some space";
        }
        return cause + "; the agent must own the file and be in its group, and the disk needs free inodes and quota";
    }

    /** Linux only. The second field of a line is the mount point, with a blank as an octal escape. */
    private static boolean isMountPoint(Path file) {
        try {
            return Files.readString(MOUNTS).contains(" " + file.toString().replace(" ", "\\040") + " ");
        } catch (IOException e) {
            return false;
        }
    }
}
