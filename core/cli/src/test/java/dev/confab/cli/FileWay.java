package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The ways in which the file of a namespace replaces its values. */
enum FileWay {
    PLAN,
    IMPORT,
    IMPORT_WITH_RULES,
    JAVA,
    SOURCE;

    /** The user of the token, who is the author of every way. */
    static final String AUTHOR = System.getProperty("user.name");

    /**
     * Writes {@code NAME.yml} of the repository.
     *
     * @param code what to overrule; empty for nothing
     */
    Ended write(Confab node, GitRepository git, String name, String code) {
        return write(node, git, name, code, "");
    }

    /** The same with a reason of one word, as a pipeline gives its Git commit. A file source always has a reason of its own. */
    Ended write(Confab node, GitRepository git, String name, String code, String reason) {
        String because = reason.isEmpty() ? "" : " --because " + reason;
        Path file = git.home().resolve("config/" + name + ".yml");
        String force = code.isEmpty() ? "" : " --force=" + code;
        String importing = "import " + name + " " + file + " --replace --yes" + because + force;
        return switch (this) {
            case PLAN -> {
                Ended plan = git.run("plan ~/config --out ~/plan.json --in " + name + force);
                Ended apply = plan.exitCode() == 0 ? git.run("apply ~/plan.json" + because) : plan;
                yield new Ended(apply.exitCode(), apply.out(), plan.err() + apply.err());
            }
            case IMPORT -> git.run(importing);
            case IMPORT_WITH_RULES -> git.run(importing + " --keep-comments");
            case JAVA ->
                ended(() -> (code.isEmpty() ? node.map(name) : node.map(name).force(code))
                        .as(AUTHOR).because(reason).importFile(file, ImportMode.REPLACE).join().findings().stream()
                                .map(Finding::message)
                                .collect(Collectors.joining("\n")));
            case SOURCE ->
                publish(
                        node,
                        FileSourceOptions.file(file, name, ImportMode.REPLACE).as(AUTHOR),
                        code);
        };
    }

    private static Ended publish(Confab node, FileSourceOptions.Builder options, String code) {
        try (FileSource source = node.publishFrom((code.isEmpty() ? options : options.force(code))
                .debounce(Duration.ofMillis(10))
                .build())) {
            return source.publishNow()
                    .join()
                    .problem()
                    .map(problem -> new Ended(1, "", problem.message()))
                    .orElse(new Ended(0, "", ""));
        }
    }

    private static Ended ended(Supplier<String> warnings) {
        try {
            return new Ended(0, "", warnings.get());
        } catch (CompletionException e) {
            return new Ended(1, "", String.valueOf(e.getCause().getMessage()));
        }
    }
}
