package dev.confab.internal.frontend;

import dev.confab.Author;
import dev.confab.DryRun;
import dev.confab.Rollout;
import dev.confab.Transaction;
import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.state.Command;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What the operations need of an {@link Author} beyond the API. */
public interface AuthorAccess {
    ApiAccess<AuthorAccess> AUTHOR = ApiAccess.to(Author.class);

    /**
     * Returns an author all of whose handles have that reason, and whose dry runs do not check the node's own grants.
     *
     * @param deadline null for the node's
     * @param usesKeys whether its writes may decrypt with the node's private keys
     */
    Author forCall(Author author, String reason, @Nullable Duration deadline, boolean usesKeys);

    DryRun dryRun(Author author, Command.Assign command);

    CompletableFuture<Outcome> write(Author author, Command.Assign command);

    /** Lets the transaction give the keys of that namespace this order, which may name keys that come later. */
    void arrange(Transaction transaction, String namespace, List<String> keys);

    /** Lets the transaction require that the namespace has the same rollout, if any, and the same schema as at that revision. */
    void ifSameRollout(Transaction transaction, String namespace, long revision);

    /** Says that the rollout brings the values of files. */
    void markAsFromPlan(Rollout rollout);
}
