package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.history.PastCommit.KeyStep;
import dev.confab.internal.checks.FlagWarnings;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.seal.SealedText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognises the commits of {@code flag off} and {@code flag on}. Pure. */
public final class FlagSteps {

    private FlagSteps() {}

    /** A sealed text may be anything. */
    static boolean mayBeOff(@Nullable String text) {
        return text != null && (SealedText.isSealed(text) || OffFlags.isOff(text));
    }

    /** The key of the flag, if that commit is a {@code flag off}. Anybody can write its mark into a reason, so the change must fit too. */
    static Optional<String> switchedOffBy(PastCommit commit) {
        if (commit.rollbackTo().isPresent() || !commit.reason().contains(OffFlags.REASON_MARK)) {
            return Optional.empty();
        }
        return commit.changes().stream()
                .filter(change -> FlagWarnings.isFlag(change.key())
                        && mayBeOff(change.newValue().orElse(null)))
                .filter(change -> change.oldValue().filter(OffFlags::isOff).isEmpty()
                        || change.oldValue().equals(change.newValue())
                        || wasTemporary(commit, change))
                .map(KeyStep::key)
                .findFirst();
    }

    /** What a write of that key does to the mark by which its {@code flag off} outlasts the history. */
    public static Optional<Operation> markFor(
            State state, String namespace, String key, Optional<String> text, String reason) {
        boolean isOff = FlagWarnings.isFlag(key) && mayBeOff(text.orElse(null));
        boolean isDue = isOff ? reason.contains(OffFlags.REASON_MARK) : EndedSteps.isMarkedOff(state, namespace, key);
        return isDue ? Optional.of(EndedSteps.markingOff(state, namespace, key, isOff)) : Optional.empty();
    }

    private static boolean wasTemporary(PastCommit commit, KeyStep change) {
        return commit.expiries().stream()
                .anyMatch(expiry ->
                        expiry.key().equals(change.key()) && expiry.before().isPresent());
    }

    /** Whether it gives a flag a sealed text, and does not merely seal it for another key. */
    static boolean mayHaveChangedUnseen(KeyStep change) {
        Optional<String> before = change.oldValue().filter(SealedText::isSealed).map(SealedText::keyIdOf);
        Optional<String> after = change.newValue().filter(SealedText::isSealed).map(SealedText::keyIdOf);
        return FlagWarnings.isFlag(change.key()) && after.isPresent() && after.equals(before);
    }

    /** Whether that is what {@code flag on} writes. */
    static boolean switchesOn(KeyStep change) {
        String before = change.oldValue().orElse("");
        String after = change.newValue().orElse("");
        boolean restoresRules = OffFlags.keptRules(before).filter(after::equals).isPresent();
        boolean becomesTrue = !OffFlags.plainValue(before).orElse(true)
                && OffFlags.plainValue(after).orElse(false);
        return FlagWarnings.isFlag(change.key()) && (restoresRules || becomesTrue);
    }
}
