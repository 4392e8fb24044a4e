package dev.confab.internal.client;

import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import javax.net.ssl.SSLSocketFactory;

/** The certificates that a client trusts, read again when their file has changed. Not thread-safe. */
final class AuthorityFile {

    private static final Log LOG = Log.of(AuthorityFile.class);

    private final Path file;
    private String version;
    private SSLSocketFactory sockets;
    private boolean isFailing;

    /** @throws IllegalArgumentException if the file cannot be used */
    AuthorityFile(Path file) {
        this.file = file;
        this.version = version(file);
        this.sockets = read(file);
    }

    /** Returns the same object until the file has changed and can be used. Blocks on the disk. */
    SSLSocketFactory sockets() {
        String present = version(file);
        if (!present.isEmpty() && !present.equals(version)) {
            try {
                sockets = read(file);
                version = present;
                isFailing = false;
                LOG.info("read the authority {} again", file);
            } catch (IllegalArgumentException e) {
                if (!isFailing) {
                    LOG.warn("{}; the previous certificates stay in use", e.getMessage());
                }
                isFailing = true;
            }
        }
        return sockets;
    }

    private static SSLSocketFactory read(Path file) {
        return Authority.trusting("the authority of a client", file).getSocketFactory();
    }

    /** Empty for a missing file, and for a pipe, which can be read only once. */
    private static String version(Path file) {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return found.isRegularFile() ? found.fileKey() + " " + found.lastModifiedTime() + " " + found.size() : "";
        } catch (IOException e) {
            return "";
        }
    }
}
