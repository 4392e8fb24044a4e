package dev.confab;

import dev.confab.access.PermissionDeniedException;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.findings.Code;
import dev.confab.internal.node.Node;
import dev.confab.internal.node.SealingSurvey;
import dev.confab.internal.seal.X25519Keys;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.state.seal.Seal;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.NameList;
import dev.confab.internal.write.Requester;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.InvalidValueException;
import dev.confab.model.Outcome;
import dev.confab.schema.Violation;
import dev.confab.sealing.PublicSealKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Seals a prefix to a key, and finds out what is left to do. Immutable. */
record PrefixSealer(Node node, String prefix, PublicSealKey key) {

    private static final Log log = Log.of(PrefixSealer.class);

    PrefixSealer {
        X25519Keys.requireStrong(key.toRaw());
    }

    /** All later writes of this node wait for the seal and are encrypted, also if they do not wait for the result. */
    CompletableFuture<SealResult> seal(Requester by, Duration deadline) {
        return write(by, deadline)
                .thenCompose(outcome -> node.surveys()
                        .sealing(prefix, key.id())
                        .thenApplyAsync(
                                nodes -> report(outcome, nodes), node.calls().results()));
    }

    private CompletableFuture<Outcome> write(Requester by, Duration deadline) {
        Command command = Seals.seal(prefix, key.toRaw());
        CompletableFuture<Outcome> written = by.force().covers(Code.MISSING_KEY)
                ? node.write(by, command, deadline)
                : node.writeInTurn(
                        by,
                        command,
                        deadline,
                        node.writes().encryption(),
                        turn -> turn.sync()
                                .thenCompose(synced -> askReaders(node.calls().steps(by.origin())))
                                .thenCompose(ready -> turn.write(command)));
        return written.exceptionallyCompose(
                failure -> CompletableFuture.failedFuture(explained(Failures.unwrap(failure))));
    }

    /** Fails if the key would shut out running readers. One without any key for a prefix that is sealed already is no worse off. */
    private CompletableFuture<Void> askReaders(Executor steps) {
        Seal present = node.replica().state().seals().of(prefix);
        if (present != null
                && (!present.prefix().equals(prefix) || present.keyId().equals(key.id()))) {
            return CompletableFuture.completedFuture(null); // the voters refuse it, or it changes nothing
        }
        return node.surveys()
                .sealing(prefix, key.id())
                .thenAcceptAsync(nodes -> refuseIfAny(present == null ? all(nodes) : nodes.lacking()), steps);
    }

    private void refuseIfAny(List<String> readers) {
        if (!readers.isEmpty()) {
            throw new BreakingWriteException(
                    List.of(Code.MISSING_KEY.finding("these readers of " + prefix + " lack the key " + key.id()
                            + ", and could not decrypt new values: " + NameList.of(readers)
                            + "; first restart them with its private key in confab.unseal")));
        }
    }

    private static List<String> all(SealingSurvey.Result nodes) {
        return Stream.concat(nodes.lacking().stream(), nodes.keyless().stream()).toList();
    }

    private Throwable explained(Throwable failure) {
        if (failure instanceof InvalidValueException invalid) {
            Violation why = invalid.violations().get(0);
            return new IllegalStateException(
                    prefix + " was not sealed: it must be " + why.expected() + ", was " + why.came());
        } else if (failure instanceof PermissionDeniedException
                && node.nodeHealth().isUnprotected()) {
            return new IllegalStateException(
                    prefix
                            + " was not sealed: with TLS that needs a voter's certificate or ADMIN on the prefix, and this"
                            + " node does not know the voters' certificates; start all nodes with Tls.voters(...)",
                    failure);
        }
        return failure;
    }

    private SealResult report(Outcome outcome, SealingSurvey.Result nodes) {
        List<String> lacking = all(nodes);
        if (!lacking.isEmpty()) {
            log.warn(
                    "[{}] {} is sealed to the key {}, which its readers {} lack: they cannot decrypt what is written or resealed from now on; restart them with that key",
                    node.replica().node(),
                    prefix,
                    key.id(),
                    lacking);
        }
        int plaintext = 0;
        int onOldKeys = 0;
        for (String value : values(node.replica().state())) {
            if (!SealedText.isSealed(value)) {
                plaintext++;
            } else if (!SealedText.keyIdOf(value).equals(key.id())) {
                onOldKeys++;
            }
        }
        return new SealResult(outcome, plaintext, onOldKeys, nodes);
    }

    private List<String> values(State state) {
        return state.namespaceNames().stream()
                .filter(namespace -> Prefixes.covers(prefix, namespace))
                .flatMap(namespace -> state.namespace(namespace).toMap().values().stream())
                .toList();
    }
}
