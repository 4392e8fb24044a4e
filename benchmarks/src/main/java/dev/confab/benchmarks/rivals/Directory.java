package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.comparison.MemberProcess;
import dev.confab.benchmarks.comparison.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The working directory of an application, or of one product's servers. The first write creates it. Immutable. */
record Directory(Workspace workspace, Path path) {

    /** Without the last one, a full collection leaves some garbage, which would count as live. */
    static final List<String> JVM_OPTIONS = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0");

    static Directory of(Workspace workspace, String name) {
        return new Directory(workspace, workspace.directory(name).toAbsolutePath());
    }

    /** Writes a file, and returns its absolute path. */
    String write(String name, String... lines) throws IOException {
        Path file = path.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.write(file, List.of(lines)).toString();
    }

    MemberProcess start(String... command) throws IOException {
        return workspace.startIn(path, List.of(command));
    }

    /** Starts a JVM that keeps all its files here. */
    MemberProcess java(Libraries libraries, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(JVM_OPTIONS);
        all.addAll(List.of("-Djava.io.tmpdir=" + path, "-Duser.home=" + path));
        // Spring Cloud would ask the DNS for this machine's name, for up to a second.
        all.add("-Dspring.cloud.inetutils.ignored-interfaces=.*");
        all.addAll(List.of(arguments));
        return workspace.startIn(path, Workspace.java(libraries.jars(), all));
    }
}
