package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.time.Instant;
import java.util.List;

/** Refuses to create a namespace that looks like another one: its name has an empty segment, or a space around one. */
final class NamespaceNames implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.refusesIf(Edits.touches(command, place -> isNewAndOdd(state, Edits.owner(place))));
    }

    @Override
    public List<Found> find(Trial trial) {
        return Edits.namespaces(trial.command())
                .distinct()
                .filter(place -> trial.edited().hasHadKeys(place))
                .map(Edits::owner)
                .filter(name -> isNewAndOdd(trial.before(), name))
                .map(name -> Found.refused(
                        Code.NAMESPACE_NAME,
                        "the new namespace \"" + name + "\" has an empty segment, or one that begins or ends with a"
                                + " space; name it like prod/orders"))
                .toList();
    }

    private static boolean isNewAndOdd(State state, String name) {
        return !state.hasHadKeys(name)
                && !SystemNamespaces.isReserved(name)
                && isOdd(name)
                && !state.hasHadKeys(SystemNamespaces.schema(name));
    }

    private static boolean isOdd(String name) {
        for (String segment : name.split("/", -1)) {
            if (segment.isEmpty()
                    || Character.isSpaceChar(segment.charAt(0))
                    || Character.isSpaceChar(segment.charAt(segment.length() - 1))) {
                return true;
            }
        }
        return false;
    }
}
