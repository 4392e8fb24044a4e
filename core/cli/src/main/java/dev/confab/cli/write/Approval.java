package dev.confab.cli.write;

import dev.confab.cli.ConfabCommand;
import dev.confab.cli.Console;
import dev.confab.cli.Diff;
import dev.confab.cli.DiffContext;
import dev.confab.cli.RefusedException;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Option;

/** Shows what a command would change, asks before it changes more than one key or moves any, and writes exactly what it showed. Used once. */
public final class Approval {

    /** How often a write is planned while others keep changing its namespace. */
    public static final int ATTEMPTS_MAX = 20;

    private static final String TOO_BUSY =
            "the namespace changed during every attempt; --yes writes without this check";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean isGiven;

    private boolean isLimitedToNamedKeys;
    private int unaskedKeysMax = 1;
    private String notes = "";

    public boolean isGiven() {
        return isGiven;
    }

    /** Says that the command leaves alone the keys that it was not given, so a busy namespace need not keep it from changing one key. */
    void limitToNamedKeys() {
        isLimitedToNamedKeys = true;
    }

    /** Asks even for a single key, and shows those lines between the difference and the question. */
    void askAlways(String lines) {
        unaskedKeysMax = 0;
        notes = lines;
    }

    /**
     * Makes a dry run of a write in that namespace, has it approved if it must be, and commits it.
     *
     * @return a conflict if it would now do something else than was approved
     * @throws RefusedException if it is not approved
     */
    public Written write(ClusterClient cluster, String namespace, ApiRequest write) {
        ConfabCommand program = cluster.program();
        for (int attempt = 1; ; attempt++) {
            Preview preview = Preview.of(cluster, write);
            if (isAsked(program, preview.differences())) {
                show(program, preview);
                cluster.syncAgain();
                return writeApproved(cluster, List.of(namespace), write, preview);
            }
            // Nobody is asked, so the difference is shown once it is known to be the one that was written.
            boolean isForced = attempt == ATTEMPTS_MAX && (isGiven || isLimitedToNamedKeys);
            Written written =
                    cluster.write(isForced ? write : write.ifUnchangedSince(preview.position()), List.of(namespace));
            if (!written.isConflict()) {
                show(program, preview);
                if (isForced && !program.isJson()) {
                    program.warn("the namespace changes all the time; confab history has the exact difference");
                }
                return written;
            }
            if (attempt == ATTEMPTS_MAX) {
                program.warn(TOO_BUSY);
                return written;
            }
        }
    }

    /** A change of another key does not void the answer, as long as the write still does the same. */
    private static Written writeApproved(
            ClusterClient cluster, List<String> namespaces, ApiRequest write, Preview approved) {
        for (int attempt = 1; ; attempt++) {
            Preview preview = Preview.of(cluster, write);
            if (!preview.hasEffectOf(approved)) {
                return Written.conflict(cluster, namespaces, preview.revision());
            }
            Written written = cluster.write(write.ifUnchangedSince(preview.position()), namespaces);
            if (!written.isConflict()) {
                return written;
            }
            if (attempt == ATTEMPTS_MAX) {
                cluster.program().warn(TOO_BUSY);
                return written;
            }
        }
    }

    /**
     * Shows the differences, and asks if that is needed.
     *
     * @throws RefusedException if the user declines, or there is no terminal
     */
    private void show(ConfabCommand program, Preview preview) {
        List<DifferenceView> differences = preview.differences();
        Console console = program.console();
        boolean isAsked = isAsked(program, differences);
        if (!program.isJson()) {
            console.out().print(Diff.text(differences, DiffContext.of(program)));
            console.out().flush();
        } else if (isAsked || Diff.reorders(differences)) {
            console.err().print(Diff.text(differences, DiffContext.of(program))); // out is for JSON alone
        }
        if (isAsked || !program.isJson()) {
            console.err().print(notes);
            console.err().flush();
        }
        if (isAsked) {
            console.err().print(preview.rollouts().text());
            int keys = Diff.keys(differences);
            String count = keys + (keys == 1 ? " key" : " keys");
            confirm(
                    console,
                    "this changes " + count,
                    keys > unaskedKeysMax ? "Change " + count + "?" : "Change the order of the keys?");
        }
    }

    /** Moves alone do not stop a script. */
    private boolean isAsked(ConfabCommand program, Collection<DifferenceView> differences) {
        return !isGiven
                && (Diff.keys(differences) > unaskedKeysMax
                        || (Diff.reorders(differences) && program.console().isTerminal()));
    }

    /**
     * Asks the question, unless {@code --yes} was given.
     *
     * @param effect what the command does, for the error without a terminal
     * @throws RefusedException if the user declines, or there is no terminal
     */
    public void confirm(Console console, String effect, String question) {
        if (isGiven) {
            return;
        }
        if (!console.isTerminal()) {
            throw new RefusedException(
                    effect + ", and there is no terminal to ask on: say --yes if it is right; nothing was written");
        }
        if (!console.confirm(question)) {
            throw new RefusedException("nothing was written");
        }
    }
}
