package dev.confab.cli;

import dev.confab.ConfabOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The node on whose data directory a command works while that node is stopped. */
final class StoppedNode {

    private static final String USER = System.getProperty("user.name", "");

    @Option(names = "--node", required = true, paramLabel = "NAME", description = "The name with which it is started.")
    private String name = "";

    @Option(
            names = "--data-directory",
            required = true,
            paramLabel = "DIRECTORY",
            description = "Its data directory, on this machine.")
    private Path directory = Path.of("");

    /**
     * Completes the options to those of this node.
     *
     * @throws RefusedException if the node could not use the files that this user writes
     */
    ConfabOptions options(ConfabOptions.Builder options) {
        if (directory.toString().isEmpty()) {
            throw new IllegalArgumentException("--data-directory must name a directory, was empty");
        }
        requireOwner(directory, USER);
        return options.node(name).dataDirectory(directory).build();
    }

    /** What the user has to do next. */
    String nextStep() {
        return "start node " + name + " as user " + USER + " with the data directory " + directory
                + "; it is the only voter then";
    }

    static void requireOwner(Path directory, String user) {
        try {
            String owner = Files.exists(directory) ? Files.getOwner(directory).getName() : user;
            if (user.equals("root") && !owner.equals(user)) {
                throw new RefusedException(directory + " belongs to " + owner
                        + ", who could not write to files that root creates; run this command as " + owner);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("--data-directory must be readable, was " + directory + " (" + e + ")", e);
        }
    }
}
