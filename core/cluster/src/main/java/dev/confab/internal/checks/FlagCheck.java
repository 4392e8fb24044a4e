package dev.confab.internal.checks;

import dev.confab.internal.state.Command;
import dev.confab.internal.state.FlagIndex;
import dev.confab.internal.state.State;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Refuses a text that gives a boolean or number flag another type, or replaces working rules by unreadable ones; see {@link BrokenFlags}. */
final class FlagCheck implements Check {

    /** A shorter text cannot have too many items for a list. */
    private static final int SHORT_LIST_CHARS = 10_000;

    @Override
    public Reach reach(State state, Command command, Instant now) {
        if (Edits.hasKey(command, (namespace, key, value) -> value != null && FlagWarnings.isFlag(key))) {
            return Reach.REFUSES;
        }
        return Reach.warnsIf(Edits.hasKey(
                command,
                (namespace, key, value) -> FlagWarnings.isFlag(key) || mayBreakList(state, namespace, key, value)));
    }

    private static boolean mayBreakList(State state, String namespace, String key, @Nullable String value) {
        if (FlagIndex.flagsNaming(state, key).isEmpty()) {
            return false;
        }
        boolean isHarmless = value != null
                && value.length() < SHORT_LIST_CHARS
                && !FlagLayers.hasLineBreak(value)
                && state.namespace(namespace).value(key) != null;
        return !isHarmless;
    }

    @Override
    public List<Found> find(Trial trial) {
        return trial.isCommitted() ? new BrokenFlags(trial).find() : List.of();
    }
}
