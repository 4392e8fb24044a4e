package dev.confab.cli;

import dev.confab.cli.ShopCluster.Ended;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A directory of files, and the commands of its pipeline. */
record GitRepository(Path home, Map<String, String> environment) {

    GitRepository write(String name, String text) {
        try {
            Path file = home.resolve("config").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Plans that path, and applies the plan with those options if there is one. */
    Ended merge(String path, String options) {
        Ended plan = run("plan ~/config --out ~/plan.json --in " + path);
        return plan.exitCode() == 0 ? run("apply ~/plan.json " + options) : plan;
    }

    Ended run(String line) {
        return ShopCluster.run(
                "",
                false,
                environment,
                Stream.of(line.strip().split(" +", -1))
                        .map(word -> word.replace("~", home.toString()))
                        .toArray(String[]::new));
    }
}
