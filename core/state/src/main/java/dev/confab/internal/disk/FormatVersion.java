package dev.confab.internal.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Checks the format number that each file on disk has. A file of a newer format was written before a downgrade. It is refused, and never
 * changed, renamed or deleted: it is not damaged, and the later release can go on with it.
 *
 * <p>So every format keeps the magic word, the number and the checksum in their places. The number covers the whole file: whoever changes
 * the encoding of states or commits gives a new number to each kind of file that contains them. Only a voter's snapshot also names the
 * version of the cluster's rules.
 */
public final class FormatVersion {

    private FormatVersion() {}

    /**
     * Checks a file that begins with a magic word and the number; damage is passed over. Blocks on the disk.
     *
     * @throws NewerFormatException where the number is newer than the newest that this release reads
     */
    public static void require(Path file, byte[] magic, int newest) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            boolean isNamed = Arrays.equals(magic, in.readNBytes(magic.length));
            byte[] number = in.readNBytes(Integer.BYTES);
            if (isNamed && number.length == Integer.BYTES) {
                require(file.toString(), ByteBuffer.wrap(number).getInt(), newest);
            }
        }
    }

    /** Throws {@link NewerFormatException} where the found format is newer than the newest that this release reads. */
    public static void require(String file, int found, int newest) {
        if (found > newest) {
            throw new NewerFormatException(file, found, newest);
        }
    }
}
