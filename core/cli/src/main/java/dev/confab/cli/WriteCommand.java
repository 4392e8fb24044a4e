package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.access.AccessMode;
import dev.confab.access.Credential;
import dev.confab.model.RulesUpgradeRequiredException;
import org.jspecify.annotations.Nullable;

/** A command that acts for the user: with their token if they have one, else with the certificate. Used once. */
abstract class WriteCommand extends ClusterCommand {

    private static final String LOGIN = System.getProperty("user.name", "");

    private @Nullable Credential credential;

    /** Reads from the node and writes through the author; a write through the node would not carry the token. */
    abstract Report run(Confab confab, Author author);

    /** Whether these arguments make it write. */
    boolean isWriting() {
        return true;
    }

    @Override
    final void beforeJoining() {
        credential = isWriting() ? TokenSource.find(program().settings()).orElse(null) : null;
    }

    @Override
    final Report run(Confab confab) {
        return run(confab, credential == null ? confab.as(LOGIN) : named(confab.as(credential)));
    }

    /** Adds to the report of a dry run if it has not checked grants. It checks only a certificate's, and only if it knows the voters. */
    final Report withCaveat(Confab confab, Report report) {
        boolean isUnchecked =
                credential != null || program().settings().voters().isEmpty();
        return isUnchecked && confab.access().mode() == AccessMode.ENFORCING && report.exitCode() == ExitCode.DONE
                ? report.with(
                        "your grants were not checked, so the write may still be denied; confab access whoami lists them\n",
                        Json.object("mayBeDenied", true))
                : report;
    }

    /** Has the leader verify the token before the user is asked anything. The voters name its user only while they enforce grants. */
    private static Author named(Author author) {
        try {
            String user = await(author.access().principals()).get(0);
            return author.access().mode() == AccessMode.ENFORCING ? author : author.as(user);
        } catch (RulesUpgradeRequiredException e) {
            return author.as(LOGIN); // upgrade-rules must work
        }
    }
}
