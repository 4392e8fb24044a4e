package dev.confab.internal.replica;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.OpenedState.Unopened;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.seal.Seal;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.text.Log;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which keys of a node do not fit and which values they do not open, and logs each once. Confined to the node loop, except for {@link #of}. */
public final class SealProblems {

    /** How many values one text names. */
    static final int NAMED_MAX = 10;

    /** While so many values cannot be opened, further ones are counted and not logged. */
    static final int LOGGED_MAX = 100;

    private static final Log log = Log.of(SealProblems.class);

    private final PeerId node;
    private @Nullable Seals loggedSeals;
    private List<String> loggedKeys = List.of();

    SealProblems(PeerId node) {
        this.node = node;
    }

    /** What an operator has to act on; absent if the keys fit and open everything. */
    public static Optional<String> of(OpenedState state) {
        Stream<String> values = state.unopenedCount() == 0
                ? Stream.empty()
                : Stream.of(ofValues(state.keyring(), state.unopened(NAMED_MAX), state.unopenedCount()));
        return Stream.concat(ofKeys(state).stream(), values).reduce((first, next) -> first + "; " + next);
    }

    void logAll(OpenedState state) {
        logKeys(state);
        logValues(state.keyring(), state.unopened(NAMED_MAX), state.unopenedCount());
    }

    void logNew(OpenedState.Step step) {
        logKeys(step.after());
        if (step.after().unopenedCount() - step.failed().size() < LOGGED_MAX) {
            logValues(step.after().keyring(), step.failed(), step.failed().size());
        }
    }

    private void logKeys(OpenedState state) {
        if (!state.stored().seals().equals(loggedSeals)) {
            List<String> problems = ofKeys(state);
            problems.stream().filter(text -> !loggedKeys.contains(text)).forEach(this::warn);
            loggedSeals = state.stored().seals();
            loggedKeys = problems;
        }
    }

    private void logValues(Keyring keyring, List<Unopened> values, int count) {
        if (count > 0) {
            warn(ofValues(keyring, values, count));
        }
    }

    private void warn(String problem) {
        log.warn("[{}] {}", node, problem);
    }

    private static List<String> ofKeys(OpenedState state) {
        return state.keyring().prefixes().stream()
                .flatMap(prefix ->
                        ofKey(state.keyring(), prefix, state.stored().seals().of(prefix)).stream())
                .toList();
    }

    private static Optional<String> ofKey(Keyring keyring, String prefix, @Nullable Seal seal) {
        if (seal == null) {
            return Optional.of("this node has a private key for " + prefix + ", which is not sealed, so its writes"
                    + " there fail; seal the prefix, or correct the one given to unseal(...)");
        }
        return keyring.has(prefix, seal.keyId())
                ? Optional.empty()
                : Optional.of(seal.prefix() + " is sealed to the key " + seal.keyId() + ", and this node has only "
                        + keyring + ", so it cannot read new values; start it with unseal(...) and that key");
    }

    private static String ofValues(Keyring keyring, List<Unopened> values, int count) {
        String named = values.stream()
                .limit(NAMED_MAX)
                .map(value -> keyring.failure(value.namespace(), value.key(), value.sealed())
                        .getMessage())
                .collect(Collectors.joining("; "));
        return count > NAMED_MAX ? named + "; and " + (count - NAMED_MAX) + " more values" : named;
    }
}
