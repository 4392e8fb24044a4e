package dev.confab.internal.write;

import dev.confab.internal.checks.Edits;
import dev.confab.internal.findings.Code;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.raft.BackupState;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.Log;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

/**
 * Adds to an outcome whether it is backed up. Any write gets a warning while the leader writes no backups. A change of grants, their mode or
 * a seal also waits briefly for its backup, because a restore would undo it. Thread-safe.
 */
public record BackupNotices(LeaderRoute route) implements Writer.Notices {

    private static final Log log = Log.of(BackupNotices.class);
    private static final String SUBJECT = "backups.confirm";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);

    /** On a node with backups: answers, on the loop, whether a revision is backed up. */
    public static void serve(Callers callers, Executor loop, LongFunction<CompletableFuture<Boolean>> confirm) {
        callers.serve(
                SUBJECT,
                (from, token, question) -> CompletableFuture.completedFuture(
                                WireReader.of(question).readLong())
                        .thenComposeAsync(confirm::apply, loop)
                        .thenApply(isBackedUp ->
                                WireWriter.create().writeBoolean(isBackedUp).toBytes()));
    }

    @Override
    public void add(Command command, Outcome outcome, CompletableFuture<Outcome> done) {
        BackupState state = route.backups();
        if (state == BackupState.UNUSED || command instanceof Command.Sync || outcome instanceof Outcome.Conflict) {
            done.complete(outcome);
        } else if (Edits.touches(command, BackupNotices::isSecurity)) {
            var unused = (state == BackupState.WORKING
                            ? confirm(outcome.revision())
                            : CompletableFuture.completedFuture(false))
                    .thenAccept(isBackedUp -> done.complete(marked(outcome, isBackedUp)));
        } else {
            done.complete(Outcomes.warned(outcome, Code.NOT_BACKED_UP, warnings()));
        }
    }

    /** Those for any write, as of the leader's last answer. */
    public List<String> warnings() {
        return route.backups() == BackupState.STOPPED
                ? List.of(
                        "nothing is backed up now, so this is lost if all nodes are replaced at once; confab status says why")
                : List.of();
    }

    private CompletableFuture<Boolean> confirm(long revision) {
        return route.ask(
                        SUBJECT,
                        BearerToken.NONE,
                        WireWriter.create().writeLong(revision).toBytes(),
                        ANSWER_MAX)
                .thenApply(answer -> WireReader.of(answer).readBoolean())
                .exceptionally(failure -> false);
    }

    private static Outcome marked(Outcome outcome, boolean isBackedUp) {
        if (isBackedUp) {
            return Outcomes.backedUp(outcome);
        }
        String warning = "revision " + outcome.revision()
                + " is in effect but not backed up yet, so a restore would bring back earlier grants and seals;"
                + " see confab status, and repeat the change to check whether it is backed up";
        log.warn("{}", warning);
        return Outcomes.warned(outcome, Code.NOT_BACKED_UP, List.of(warning));
    }

    /** A quota is backed up at once too, but its loss opens nothing, so its writer does not wait. */
    private static boolean isSecurity(String namespace) {
        return SystemNamespaces.isSealRecord(namespace)
                || (SystemNamespaces.isPermissions(namespace) && !SystemNamespaces.isQuota(namespace));
    }
}
