package dev.confab.released;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The files of a released version in the test resources; see {@code released/README.md}. */
public record ReleasedFiles(String release) {

    InputStream open(String name) {
        return ReleasedFiles.class.getResourceAsStream("/released/" + release + "/" + name);
    }

    /** What the node showed that wrote them. */
    String expected() {
        try (InputStream in = open("expected.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** That text of a release, as a node shows it after its protocol version was raised. */
    static String raised(String expected) {
        return expected.replaceFirst("^rules [1-5]", "rules 6");
    }

    /** Copies one of them into that directory and returns where it is. */
    public Path copy(String name, Path directory) throws IOException {
        Path copy = directory.resolve(name);
        try (InputStream in = open(name)) {
            Files.copy(in, copy);
        }
        return copy;
    }

    /** Puts the data directory into that one and returns where it is. */
    public Path unpackData(Path directory) throws IOException {
        unpack(open("data.zip"), directory);
        return directory.resolve("data");
    }

    /** Notes that URL as the source of the copies in a client's directory. A copy counts only for its URL, and each test has a new port. */
    static void noteUrl(Path directory, String url) throws IOException {
        try (DirectoryStream<Path> notes = Files.newDirectoryStream(directory.resolve("client"), "*.url")) {
            for (Path note : notes) {
                Files.writeString(note, url + "\n");
            }
        }
    }

    /** Unpacks a zip file into that directory, and closes the stream. */
    public static void unpack(InputStream archive, Path directory) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.createDirectories(path.getParent());
                    Files.copy(zip, path);
                }
            }
        }
    }
}
