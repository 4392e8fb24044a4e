package dev.confab.internal.permissions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Asks voters for the options by which they tell who a caller is. If these differ, each election changes who may write. Thread-safe. */
final class OptionsSurvey {

    private static final String SUBJECT = "access.options";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    private final Gossip gossip;
    private final Transport transport;
    private final String ownOptions;

    OptionsSurvey(Gossip gossip, Transport transport, String tokenOptions) {
        this.gossip = gossip;
        this.transport = transport;
        this.ownOptions = "voters "
                + (transport.voters().isSet() ? transport.voters().names() : "not named") + " and " + tokenOptions;
        byte[] answer = ownOptions.getBytes(UTF_8);
        transport.onRequest(SUBJECT, (from, payload) -> CompletableFuture.completedFuture(answer));
    }

    /** Returns why grants cannot be enforced by these voters, of which this node is one; empty if they can. The future does not fail. */
    CompletableFuture<Optional<String>> objection(List<PeerId> voters) {
        Map<String, CompletableFuture<String>> answers = new TreeMap<>();
        voters.forEach(voter -> answers.put(voter.name(), ask(voter)));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> transport.voters().isSet()
                                && answers.values().stream()
                                        .allMatch(answer -> answer.join().equals("has " + ownOptions))
                        ? Optional.empty()
                        : Optional.of(describe(answers)));
    }

    private CompletableFuture<String> ask(PeerId voter) {
        return gossip.addressOfVoter(voter)
                .map(address -> transport
                        .request(address, SUBJECT, new byte[0], ANSWER_MAX)
                        .thenApply(answer -> "has " + new String(answer, UTF_8))
                        .exceptionally(failure ->
                                "did not answer (" + Failures.unwrap(failure).getMessage() + ")"))
                .orElseGet(() -> CompletableFuture.completedFuture(
                        "did not answer (it is not connected with a voter's certificate)"));
    }

    private static String describe(Map<String, CompletableFuture<String>> answers) {
        return "every voter must be up, with the same Tls.voters(...) and the same tokens(...), but "
                + answers.entrySet().stream()
                        .map(answer -> answer.getKey() + " " + answer.getValue().join())
                        .collect(Collectors.joining("; "));
    }
}
