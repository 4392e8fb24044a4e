package dev.confab.faulttest.process;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Makes the command that starts {@link NodeProgram}, without its arguments. */
public interface Launcher {

    /** Returns the command with those system properties, each beginning with {@code -D}. */
    List<String> command(List<String> properties);

    static Launcher jvm(String classPath) {
        return properties -> Stream.of(NodeProcess.java(classPath), properties, List.of(NodeProgram.class.getName()))
                .flatMap(List::stream)
                .toList();
    }

    /** For a native image of {@link NodeProgram}. */
    static Launcher image(Path executable) {
        return properties -> Stream.concat(Stream.of(executable.toString()), properties.stream())
                .toList();
    }
}
