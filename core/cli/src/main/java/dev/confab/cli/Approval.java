package dev.confab.cli;

import dev.confab.history.Comparison;
import java.util.Collection;
import picocli.CommandLine.Option;

/** Shows what a command would change, and asks before it changes more than one key. */
final class Approval {

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean isGiven;

    /** @throws RefusedException if it is not to be */
    void require(ConfabCommand program, Collection<Comparison> differences, RolloutNotices rollouts) {
        Console console = program.console();
        int keys = Differences.keys(differences);
        boolean isAsked = !isGiven && keys > 1;
        if (!program.isJson()) {
            console.out().print(Differences.text(differences));
        } else if (isAsked) {
            console.err().print(Differences.text(differences)); // out is for JSON alone
        }
        if (isAsked) {
            console.out().flush();
            console.err().print(rollouts.text());
            ask(console, keys);
        }
    }

    private static void ask(Console console, int keys) {
        if (!console.isTerminal()) {
            throw new RefusedException("this changes " + keys
                    + " keys, and there is no terminal to ask on: say --yes if it is right; nothing was written");
        }
        if (!console.confirm("Change " + keys + " keys?")) {
            throw new RefusedException("nothing was written");
        }
    }
}
