package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.internal.json.Json;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        description =
                "Writes all namespaces with their history to a file, secrets in the clear unless they are sealed, for confab restore.",
        footer = {"", "Example:", "  confab backup shop.backup"})
final class BackupCommand extends MemberCommand {

    @Parameters(paramLabel = "FILE")
    private Path file = Path.of("");

    @Override
    boolean isDecrypting() {
        return false;
    }

    @Override
    boolean needsHistory() {
        return true;
    }

    @Override
    Report run(Confab confab, Author author) {

        long revision = confab.backup(file);
        return Report.done(
                "revision " + revision + " is in " + file + "\n",
                Json.object("file", file.toString(), "revision", revision));
    }
}
