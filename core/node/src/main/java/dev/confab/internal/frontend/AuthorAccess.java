package dev.confab.internal.frontend;

import dev.confab.Author;
import dev.confab.DryRun;
import dev.confab.Rollback;
import dev.confab.Rollout;
import dev.confab.Transaction;
import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.findings.Force;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the operations need of an {@link Author} beyond the API. */
public interface AuthorAccess {
    ApiAccess<AuthorAccess> AUTHOR = ApiAccess.to(Author.class);

    /**
     * What the caller of an operation may do.
     *
     * @param usesKeys whether its writes may decrypt with the node's private keys
     * @param mayRead the namespaces that the warnings of its writes may name
     */
    record Rights(boolean usesKeys, Predicate<String> mayRead) {}

    /**
     * Returns an author all of whose handles have that reason, and whose dry runs do not check the node's own grants.
     *
     * @param deadline null for the node's
     */
    Author forCall(Author author, String reason, @Nullable Duration deadline, Rights rights);

    Author forced(Author author, Force force);

    /** Returns an author whose writes no check refuses, and which do not count as forced. */
    Author forUndo(Author author);

    DryRun dryRun(Author author, Command.Assign command);

    CompletableFuture<Outcome> write(Author author, Command.Assign command);

    /** Lets the transaction give the keys of that namespace this order, which may name keys that come later. */
    void arrange(Transaction transaction, String namespace, List<String> keys);

    /** Adds operations to the transaction, which may be in system namespaces. */
    void add(Transaction transaction, List<Operation> operations);

    /** Lets the transaction require that the namespace has the same rollout, if any, and the same schema as at that revision. */
    void ifSameRollout(Transaction transaction, String namespace, long revision);

    /** Lets the rollback require that its namespaces have the same rollouts as at the revision of its {@code ifRevision}. */
    void ifSameRollouts(Rollback rollback);

    /** Lets the rollback's {@code ifRevision} also cover that namespace, which it does not change. */
    void ifAlsoUnchanged(Rollback rollback, String namespace);

    /** Says that the rollout brings the values of files. */
    void markAsFromPlan(Rollout rollout);
}
