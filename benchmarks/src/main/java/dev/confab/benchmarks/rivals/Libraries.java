package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.comparison.Installed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A class path that the build has made. Immutable. */
record Libraries(List<Path> jars) {

    /** Takes the name of a directory in {@code benchmarks/rivals}. */
    static Libraries of(String module) {
        return in("benchmarks/rivals/" + module + "/target/lib");
    }

    static Libraries in(String folder) {
        Path path = Installed.inProject(folder);
        if (!Files.isDirectory(path)) {
            throw new IllegalArgumentException("there is no " + path + "; run: " + Rivals.BUILD_COMMAND);
        }
        return new Libraries(Installed.jars(path));
    }

    /** Adds the benchmark's own programs. */
    Libraries withPrograms() {
        return new Libraries(Stream.concat(in("benchmarks/peers/spring/target/lib").jars.stream(), jars.stream())
                .toList());
    }

    /** The names and versions of the artifacts that match the regular expression. */
    String versions(String artifacts) {
        return jars.stream()
                .map(jar -> String.valueOf(jar.getFileName()))
                .filter(name -> name.matches("(" + artifacts + ")-\\d.*"))
                .map(name -> name.replaceFirst("-(\\d.*?)(-cli)?\\.jar", " $1"))
                .collect(Collectors.joining(", "));
    }

    double megabytes() {
        return jars.stream().mapToLong(jar -> jar.toFile().length()).sum() / 1e6;
    }
}
