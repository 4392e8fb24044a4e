package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.ValueSyntax;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What the text of a value shows by itself. It refuses a password that readers would change, since it has a placeholder by chance. */
public final class TextCheck implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        if (!Edits.hasKey(command, (namespace, key, value) -> value != null && ValueSyntax.mayHaveSyntax(value))) {
            return Reach.NONE; // FlagCheck reaches flags
        }
        return Edits.hasKey(
                        command, (namespace, key, value) -> value != null && ValueSyntax.changesPassword(key, value))
                ? Reach.REFUSES
                : Reach.WARNS;
    }

    @Override
    public List<Found> find(Trial trial) {
        List<Found> found = new ArrayList<>();
        boolean isRollback = Edits.isRollback(trial.command());
        Edits.forEach(trial.command(), (namespace, key, value) -> {
            // A rollback to "false;" makes the rules unreachable on purpose.
            boolean isOffAgain = isRollback && value != null && FlagWarnings.isFlag(key) && OffFlags.isOff(value);
            if (value != null && !isOffAgain && !SystemNamespaces.isReserved(namespace)) {
                for (Found one : of(namespace, key, value, trial.after().seals().covers(namespace))) {
                    boolean isRefused = one.refusal() != null && trial.isChange(namespace, key, value);
                    found.add(Found.of(one.code(), one.warning(), isRefused));
                }
            }
        });
        return found;
    }

    /** The findings of rules, or else that of {@link ValueSyntax}, whose advice to escape placeholders would break rules. */
    public static List<Found> of(String namespace, String key, String value, boolean isSealed) {
        if (FlagWarnings.looksLikeRules(key, value)) {
            return Found.warnings(Code.FLAG_RULES, FlagWarnings.of(namespace, key, value, isSealed).stream());
        }
        return ValueSyntax.warning(namespace, key, value, isSealed).stream()
                .map(warning -> Found.of(Code.PLACEHOLDER, warning, ValueSyntax.changesPassword(key, value)))
                .toList();
    }
}
