package dev.confab.nativetest;

import dev.confab.nativetest.voter.Voter;
import java.io.File;
import java.nio.file.Path;
import java.util.List;

/** How a program runs: as its native image, or on a JVM with default options. */
enum Build {
    NATIVE,
    JVM;

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    List<String> voter() {
        String classPath = "voter/target/classes" + File.pathSeparator + "voter/target/lib/*";
        return this == NATIVE ? List.of("voter/target/voter") : List.of(JAVA, "-cp", classPath, Voter.class.getName());
    }

    /** @param artifact {@code core} or {@code client} */
    List<String> shop(String artifact) {
        String file = "shop/" + artifact + "/target/shop";
        return this == NATIVE ? List.of(file) : List.of(JAVA, "-jar", file + ".jar");
    }
}
