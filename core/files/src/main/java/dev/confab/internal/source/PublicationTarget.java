package dev.confab.internal.source;

import dev.confab.internal.findings.Force;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.State;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Where a source publishes to: what it needs of a node. Thread-safe. */
public interface PublicationTarget {

    /** The name of the node. */
    String node();

    /** Whether {@link #state} is the cluster's; before that a source publishes nothing. */
    boolean isReady();

    /** A clock that never goes back, for waits; it decides nothing about order. */
    long nanoTime();

    /** What this node has at present. */
    State state();

    /** The private keys of the node. */
    Keyring keyring();

    /**
     * Returns what may be written of a file in that state. Blocks on the history.
     *
     * @throws dev.confab.model.NoQuorumException if that cannot be read now
     */
    GuardedFile guard(State state, Force force, String namespace, ImportMode mode, Map<String, String> values);

    /**
     * Writes it. Does not block; the future completes on any thread, once {@link #state} shows what was decided.
     *
     * @param author null for the node itself
     */
    CompletableFuture<Outcome> write(@Nullable String author, String reason, Command.Assign command, Force force);

    /** Returns a future that completes once {@link #state} has each earlier write that will ever be committed. */
    CompletableFuture<Outcome> sync();

    /**
     * Asks all nodes whether those with another content of a source than that have closed in order, its publisher among them.
     *
     * @return a future of why that is not certain; empty if it is
     */
    CompletableFuture<Optional<String>> askAllClosed(String source, String content, String publisher);

    /** Lets this node's answers to {@link #askAllClosed} count that source, until it is closed. */
    void answerFor(FilePublisher source);

    /** Returns the future that the application gets of that work: what it makes depend on it must not hold up the source. */
    default <T> CompletableFuture<T> answer(CompletableFuture<T> work) {
        return work;
    }

    /** Where listeners run, for they may block. */
    default Executor listeners() {
        return Runnable::run;
    }
}
