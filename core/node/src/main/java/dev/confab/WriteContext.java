package dev.confab;

import dev.confab.access.Credential;
import dev.confab.internal.checks.Checks;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.checks.Verdict;
import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.findings.Force;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.Node;
import dev.confab.internal.permissions.Permissions;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.write.BearerToken;
import dev.confab.internal.write.CheckedWrites;
import dev.confab.internal.write.Outcomes;
import dev.confab.internal.write.Rehearsal;
import dev.confab.internal.write.Requester;
import dev.confab.internal.write.Turn;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * By whom, why and within what time a node writes. Immutable.
 *
 * @param credential null if the node's certificate counts
 * @param keyring the private keys that its writes may use
 * @param origin decides whose turns its writes wait for. Only the application's dry runs check the grants of the node's certificate
 * @param mayRead the namespaces that the warnings of its writes may name
 */
record WriteContext(
        Instance instance,
        String author,
        String reason,
        Duration deadline,
        @Nullable Credential credential,
        Keyring keyring,
        Requester.Origin origin,
        Predicate<String> mayRead,
        Mode mode) {

    /**
     * Which findings of checks only warn.
     *
     * @param isUnchecked whether all do, without a word in the reason: it is an undo, or changes no plaintext
     */
    record Mode(Force force, boolean isUnchecked) {

        static final Mode CHECKED = new Mode(Force.NONE, false);
    }

    /** On behalf of the node itself, without a reason. */
    static WriteContext of(Instance instance, Duration deadline) {
        return new WriteContext(
                instance,
                instance.name().name(),
                "",
                deadline,
                null,
                instance.reads().keyring(),
                Requester.Origin.APPLICATION,
                namespace -> true,
                Mode.CHECKED);
    }

    /** @throws UnsupportedOperationException on a client */
    Node node() {
        return instance.node();
    }

    /** Returns this context, for an object that only a node can use. Throws as {@link #node}. */
    WriteContext onNode() {
        var unused = node();
        return this;
    }

    WriteContext as(String newAuthor) {
        return new WriteContext(instance, newAuthor, reason, deadline, credential, keyring, origin, mayRead, mode);
    }

    WriteContext as(Credential newCredential) {
        if (!node().permissions().voters().isSet()) {
            throw new IllegalStateException(
                    "a token goes only to the voters' certificates, and this node does not know them;"
                            + " start it with Tls.voters(...)");
        }
        return new WriteContext(instance, author, reason, deadline, newCredential, keyring, origin, mayRead, mode);
    }

    WriteContext because(String newReason) {
        return new WriteContext(instance, author, newReason, deadline, credential, keyring, origin, mayRead, mode);
    }

    WriteContext within(Duration newDeadline) {
        return new WriteContext(
                instance,
                author,
                reason,
                Writes.requireDeadline(newDeadline),
                credential,
                keyring,
                origin,
                mayRead,
                mode);
    }

    WriteContext forced(Force more) {
        return in(new Mode(force().and(more), mode.isUnchecked()));
    }

    Force force() {
        return mode.force();
    }

    WriteContext unchecked() {
        return in(new Mode(Force.ALL, true));
    }

    private WriteContext in(Mode newMode) {
        return new WriteContext(instance, author, reason, deadline, credential, keyring, origin, mayRead, newMode);
    }

    /** Where the steps of its writes run that may take their time. */
    Executor steps() {
        return node().calls().steps(origin);
    }

    private Requester requester(BearerToken token) {
        Requester by = new Requester(author, reason, token, mayRead, origin, force());
        return mode.isUnchecked() ? by : by.forced(force());
    }

    /** For an operation of the HTTP API, which checks rights itself. */
    WriteContext forCall(boolean usesKeys, Predicate<String> callerMayRead) {
        return new WriteContext(
                instance,
                author,
                reason,
                deadline,
                credential,
                usesKeys ? keyring : keyring.locked(),
                Requester.Origin.REQUEST,
                callerMayRead,
                mode);
    }

    /** For one write or preview. */
    Encryption encryption() {
        return new Encryption(keyring);
    }

    /** Returns a future for the node's own steps; see {@link Node#calls}. Call it on the application's thread, as {@link #request}. */
    CompletableFuture<Outcome> write(Command command) {
        return request(by -> node().write(by, command, deadline, encryption()));
    }

    /** As {@link #write}, with a future for the application. */
    CompletableFuture<Outcome> commit(Command command) {
        return node().calls().answer(() -> write(command));
    }

    /** As {@link #write}, for a command that depends on what is stored; see {@link CheckedWrites#inTurn}. */
    CompletableFuture<Outcome> writeInTurn(Command asOfNow, Function<Turn, CompletableFuture<Outcome>> work) {
        return request(by -> node().writeInTurn(by, asOfNow, deadline, encryption(), work));
    }

    /** As {@link #writeInTurn}, with a future for the application. */
    CompletableFuture<Outcome> commitInTurn(Command asOfNow, Function<Turn, CompletableFuture<Outcome>> work) {
        return node().calls().answer(() -> writeInTurn(asOfNow, work));
    }

    /** As {@link #commitInTurn}, with the command that the supplier makes once this node is up to date. */
    CompletableFuture<Outcome> commitAfterSync(Command asOfNow, Supplier<Command> command) {
        return commitInTurn(asOfNow, turn -> turn.sync().thenCompose(done -> turn.write(command.get())));
    }

    /**
     * Gets the token and makes the call, all of whose steps use that token. Call it on the application's thread, since the credential is its
     * code. What that throws fails the future.
     */
    <T> CompletableFuture<T> request(Function<Requester, CompletableFuture<T>> call) {
        BearerToken token;
        try {
            token = credential == null ? BearerToken.NONE : new BearerToken(credential.token());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        return PlatformThreads.get(() -> call.apply(requester(token)));
    }

    /** As {@link #request}, with a future for the application. */
    <T> CompletableFuture<T> answer(Function<Requester, CompletableFuture<T>> call) {
        return node().calls().answer(() -> request(call));
    }

    /** What the command would do, by what this node has now. Only the leader knows who a token is, so grants are checked only without one. */
    DryRun dryRun(Command command) {
        return dryRun(command, node().permissions().now());
    }

    /** Without a time, the daily bytes of quotas are not checked. */
    DryRun dryRun(Command command, @Nullable Instant now) {
        Encryption encryption = encryption();
        Cause cause = new Cause(
                author,
                node().replica().node().name(),
                requester(BearerToken.NONE).reason());
        Rehearsal rehearsal = node().writes().rehearse(cause, command, encryption, now);
        DryRunEvaluation evaluation = rehearsal.evaluation();
        Permissions permissions = node().permissions();
        boolean knowsCaller = origin == Requester.Origin.APPLICATION
                && credential == null
                && permissions.voters().isSet();
        DryRun dryRun = DryRun.of(
                command,
                knowsCaller
                        ? new Rehearsal(evaluation.sentBy(permissions.self(), command), rehearsal.failure())
                        : rehearsal,
                encryption,
                permissions.now());
        if (!dryRun.isAccepted()) {
            return dryRun;
        }
        Checks.Step step = new Checks.Step(
                evaluation.before(), evaluation.result(), dryRun.outcome().orElseThrow(), permissions.now());
        Verdict verdict = node().writes().checks(encryption).run(command, step, mayRead);
        return verdict.refusal(force())
                .map(dryRun::refusedWith)
                .orElseGet(() -> dryRun.mapOutcome(outcome -> Outcomes.warned(outcome, verdict.warnings())));
    }
}
