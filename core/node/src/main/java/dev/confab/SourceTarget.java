package dev.confab;

import dev.confab.history.HistoryUnavailableException;
import dev.confab.internal.findings.Force;
import dev.confab.internal.node.Node;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.source.FilePublisher;
import dev.confab.internal.source.PublicationTarget;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.State;
import dev.confab.internal.write.Requester;
import dev.confab.model.ImportMode;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A node, for those who publish files to it. Thread-safe. */
record SourceTarget(Node self, Duration deadline) implements PublicationTarget {

    @Override
    public String node() {
        return self.name().name();
    }

    @Override
    public boolean isReady() {
        return self.isReady();
    }

    @Override
    public long nanoTime() {
        return self.nanoTime();
    }

    @Override
    public State state() {
        return self.replica().state();
    }

    @Override
    public Keyring keyring() {
        return self.reads().keyring();
    }

    @Override
    public CompletableFuture<Outcome> write(
            @Nullable String author, String reason, Command.Assign command, Force force) {
        Requester by = new Requester(author == null ? node() : author, reason);
        return self.write(by.forced(force), command, deadline);
    }

    @Override
    public GuardedFile guard(State state, Force force, String namespace, ImportMode mode, Map<String, String> values) {
        try {
            return new NodeGuard(self.history(), self.writes().encryption(), force)
                    .guard(state, namespace, mode, values);
        } catch (HistoryUnavailableException | UncheckedIOException e) {
            throw new NoQuorumException("the history could not be read: " + e.getMessage(), e);
        }
    }

    @Override
    public CompletableFuture<Outcome> sync() {
        return self.syncs().ofReplica(deadline).thenApply(Outcome.Unchanged::new);
    }

    @Override
    public CompletableFuture<Optional<String>> askAllClosed(String source, String content, String publisher) {
        return self.surveys().sources().ask(source, content, publisher);
    }

    @Override
    public void answerFor(FilePublisher source) {
        self.surveys().sources().add(source);
    }

    @Override
    public <T> CompletableFuture<T> answer(CompletableFuture<T> work) {
        return self.calls().answer(() -> work);
    }

    @Override
    public Executor listeners() {
        return self.calls().listeners();
    }
}
