package dev.confab.examples;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Runs the example that {@code mvn exec:java} names in a JVM of its own. Maven's JVM has no optimizing compiler, see {@code
 * .mvn/jvm.config}, so the times that an example printed there would not be those of an application.
 */
public final class Launcher {

    private Launcher() {}

    /** Passes the arguments, the terminal and the exit code through. */
    public static void main(String[] args) throws IOException, InterruptedException, URISyntaxException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-cp", classPath(), System.getProperty("confab.example")));
        command.addAll(List.of(args));

        Process example = new ProcessBuilder(command).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(example)));
        int exitCode = example.waitFor();
        if (exitCode != 0) {
            System.exit(exitCode);
        }
    }

    private static String classPath() throws URISyntaxException {
        StringJoiner path = new StringJoiner(File.pathSeparator);
        for (URL entry : ((URLClassLoader) Launcher.class.getClassLoader()).getURLs()) {
            path.add(Path.of(entry.toURI()).toString());
        }
        return path.toString();
    }

    /** If Maven is stopped, the example ends first. */
    private static void stop(Process example) {
        example.destroy();
        example.onExit().join();
    }
}
