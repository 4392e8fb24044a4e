package dev.confab.cli;

import dev.confab.ConfigMap;
import dev.confab.Rollback;
import dev.confab.Transaction;
import picocli.CommandLine.Option;

/** What the history keeps beside a change. */
final class WriteOptions {

    @Option(names = "--because", paramLabel = "REASON", description = "Why, for the history.")
    private String reason = "";

    @Option(names = "--as", paramLabel = "AUTHOR", description = "Who, for the history; your user name by default.")
    private String author = System.getProperty("user.name", "");

    String author() {
        return author;
    }

    String reason() {
        return reason;
    }

    ConfigMap on(ConfigMap map) {
        return map.as(author).because(reason);
    }

    Transaction on(Transaction transaction) {
        return transaction.as(author).because(reason);
    }

    Rollback on(Rollback rollback) {
        return rollback.as(author).because(reason);
    }
}
