package dev.confab;

import dev.confab.history.Comparison;
import dev.confab.history.ExpiryChange;
import dev.confab.history.KeyMove;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.history.Comparisons;
import dev.confab.internal.history.NamespaceContent;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.write.Rehearsal;
import dev.confab.internal.write.WriteDifferences;
import dev.confab.model.Finding;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * What a write would do if it were the next one after what this node has, found by the code that decides on writes. Others may
 * write in between. Immutable.
 *
 * @param revision where this node was
 * @param outcome what the write's future would complete with; absent where it would fail. The revision of a commit is the next one,
 *     its token {@code Token.NOWHERE}
 * @param failure what that future would fail with: a {@code LimitExceededException}, a {@code BreakingWriteException}, an {@code InvalidValueException} with all
 *     that is wrong, or a {@code PermissionDeniedException} for this node's certificate; or why it cannot be {@linkplain Sealing encrypted}. The grants of a token are not checked
 * @param differences what would change, by namespace; also where it is refused because values break rules. Of what takes effect
 *     later: what it would change now. Under a sealed prefix a key counts as changed if its ciphertext would; see {@link Comparison#isSealed}
 * @param abortedRollouts the ids of the open rollouts that the write would abort, even if it has no {@code differences}; empty if it
 *     would be refused. Of a write that takes effect later: those that it would abort now
 */
public record DryRun(
        long revision,
        Optional<Outcome> outcome,
        Optional<RuntimeException> failure,
        SortedMap<String, Comparison> differences,
        List<String> abortedRollouts) {

    public DryRun {
        differences = Collections.unmodifiableSortedMap(new TreeMap<>(differences));
        abortedRollouts = List.copyOf(abortedRollouts);
    }

    static DryRun of(Command command, Rehearsal rehearsal, Encryption encryption, Instant now) {
        DryRunEvaluation dryRunEvaluation = rehearsal.evaluation();
        Optional<Outcome> outcome =
                rehearsal.failure() == null && dryRunEvaluation.decision() instanceof Decision.Decided decided
                        ? Optional.of(decided.outcome())
                        : Optional.empty();
        return new DryRun(
                dryRunEvaluation.before().revision(),
                outcome,
                Optional.ofNullable(rehearsal.anyFailure()),
                differences(dryRunEvaluation, encryption, now),
                dryRunEvaluation.abortedRollouts());
    }

    /** Returns the same with the differences and the aborted rollouts of another. */
    DryRun withDifferencesOf(DryRun other) {
        return new DryRun(
                revision, outcome, failure, other.differences, isAccepted() ? other.abortedRollouts() : List.of());
    }

    DryRun refusedWith(RuntimeException refusal) {
        return new DryRun(revision, Optional.empty(), Optional.of(refusal), differences, List.of());
    }

    /** The {@linkplain Outcome#findings findings} that the write would be carried out with; empty if it would be refused. */
    public List<Finding> findings() {
        return outcome.map(Outcome::findings).orElse(List.of());
    }

    DryRun mapOutcome(UnaryOperator<Outcome> change) {
        return new DryRun(revision, outcome.map(change), failure, differences, abortedRollouts);
    }

    /** The {@linkplain Outcome#warnings warnings} that the write would get; empty if it would be refused. */
    public List<String> warnings() {
        return outcome.map(Outcome::warnings).orElse(List.of());
    }

    /** Whether the write would be carried out, or need not be. */
    public boolean isAccepted() {
        return outcome.filter(told -> !(told instanceof Outcome.Conflict)).isPresent();
    }

    private static SortedMap<String, Comparison> differences(
            DryRunEvaluation dryRunEvaluation, Encryption encryption, Instant time) {
        State before = dryRunEvaluation.before();
        SortedMap<String, Map<String, String>> olds = new TreeMap<>();
        SortedMap<String, Map<String, String>> news = new TreeMap<>();
        for (Change change : dryRunEvaluation.changes()) {
            String namespace = change.namespace();
            if (EndedSteps.ownerOf(namespace) != null) {
                continue;
            } else if (SystemNamespaces.isOrder(namespace) || SystemNamespaces.isExpiry(namespace)) {
                olds.computeIfAbsent(SystemNamespaces.subject(namespace), name -> new HashMap<>());
                continue;
            } else if (SystemNamespaces.isPending(namespace) || SystemNamespaces.isNote(namespace)) {
                continue; // what is kept beside the change itself, values for later among it
            }
            Map<String, String> old = olds.computeIfAbsent(namespace, name -> new HashMap<>());
            Map<String, String> now = news.computeIfAbsent(namespace, name -> new HashMap<>());
            before.namespace(namespace).get(change.key()).ifPresent(value -> old.put(change.key(), value.value()));
            change.value().ifPresent(value -> now.put(change.key(), value));
        }
        SortedMap<String, Comparison> differences = new TreeMap<>();
        State after = Objects.requireNonNullElse(dryRunEvaluation.after(), before);
        olds.forEach((namespace, old) -> {
            Comparison values = new WriteDifferences(before, namespace, encryption)
                    .ofSent(namespace + " (dry run)", old, news.getOrDefault(namespace, Map.of()));
            NamespaceContent present = NamespaceContent.of(before, namespace);
            NamespaceContent next = NamespaceContent.of(after, namespace);
            List<KeyMove> moves = present.movesTo(next);
            // A dry run may have the time of the last commit.
            List<ExpiryChange> expiries = delayed(present.expiriesTo(next), Duration.between(after.time(), time));
            if (news.containsKey(namespace) || !moves.isEmpty() || !expiries.isEmpty()) {
                differences.put(namespace, Comparisons.withEffects(values, moves, expiries));
            }
        });
        return differences;
    }

    private static List<ExpiryChange> delayed(List<ExpiryChange> expiries, Duration delay) {
        return expiries.stream()
                .map(change -> new ExpiryChange(
                        change.key(), change.before(), change.after().map(due -> due.plus(delay))))
                .toList();
    }
}
