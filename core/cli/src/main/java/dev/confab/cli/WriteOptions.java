package dev.confab.cli;

import dev.confab.Access;
import dev.confab.Author;
import dev.confab.ConfigMap;
import dev.confab.ConfigSchema;
import dev.confab.Rollback;
import dev.confab.Rollout;
import dev.confab.RolloutControl;
import dev.confab.Sealing;
import dev.confab.Transaction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What the history keeps beside a change. Each handle needs the author of a {@link WriteCommand}, and so carries the token. */
final class WriteOptions {

    @Option(names = "--because", paramLabel = "REASON", description = "Why, for the history.")
    private String reason = "";

    @Option(
            names = "--as",
            paramLabel = "AUTHOR",
            description = "Who, for the history; by default the token's user, else your user name.")
    private @Nullable String name;

    ConfigMap map(Author author, String namespace) {
        return named(author).map(namespace).because(reason);
    }

    Transaction transaction(Author author) {
        return named(author).transaction().because(reason);
    }

    Rollback rollback(Author author) {
        return named(author).rollback().because(reason);
    }

    Rollout rollout(Author author) {
        return named(author).rollout().because(reason);
    }

    RolloutControl rollout(Author author, String id) {
        return named(author).rollout(id).because(reason);
    }

    ConfigSchema schema(Author author, String namespace) {
        return named(author).schema(namespace).because(reason);
    }

    Access access(Author author) {
        return named(author).access().because(reason);
    }

    Sealing sealing(Author author, String prefix) {
        return named(author).sealing(prefix).because(reason);
    }

    private Author named(Author author) {
        return name == null ? author : author.as(name);
    }
}
