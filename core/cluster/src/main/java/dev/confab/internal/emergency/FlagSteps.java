package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.history.PastCommit.KeyStep;
import dev.confab.internal.checks.FlagWarnings;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.state.seal.SealedText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognises the commits of {@code flag off} and {@code flag on}. Pure. */
final class FlagSteps {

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
                .filter(change -> change.oldValue().filter(OffFlags::isOff).isEmpty() || wasTemporary(commit, change))
                .map(KeyStep::key)
                .findFirst();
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
