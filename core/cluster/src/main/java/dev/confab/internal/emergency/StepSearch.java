package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.internal.checks.FlagWarnings;
import dev.confab.internal.history.History;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds the {@link OpenSteps} of namespaces in this node's history. */
public final class StepSearch {

    private StepSearch() {}

    /** False if the state alone shows that the namespace has had no step. Does not block. */
    public static boolean mayFind(State state, String namespace) {
        Namespace values = state.namespace(namespace);
        return state.namespace(SystemNamespaces.ROLLBACKS).value(namespace) != null
                || values.keys().stream()
                        .filter(FlagWarnings::isFlag)
                        .anyMatch(key -> values.versionOf(key) > 1 || FlagSteps.mayBeOff(values.value(key)))
                || values.tombstones().sortedKeys().stream().anyMatch(FlagWarnings::isFlag);
    }

    /**
     * Returns the steps of each namespace as of that state. Blocks on the disk, or on the network. Wait for the history first if the node
     * may still be fetching it.
     *
     * @param newReader one more reader for the commits of each namespace, so that they are read only once
     */
    public static Map<String, OpenSteps> find(
            History history,
            State state,
            Collection<String> namespaces,
            Function<String, Consumer<PastCommit>> newReader) {
        Map<String, OpenSteps> found = new TreeMap<>();
        if (!history.isOn()) {
            Optional<String> doubt = Optional.of("this node keeps no history");
            namespaces.forEach(name -> found.put(name, new OpenSteps(new StepWalk(state, name).finish(), doubt)));
            return found;
        }
        Optional<String> doubt =
                Optional.of("the history of this node has a gap").filter(any -> history.hasHole());
        Map<String, StepWalk> walks = new TreeMap<>();
        history.walk(namespaces, state.revision(), name -> {
            walks.put(name, new StepWalk(state, name));
            return newReader.apply(name).andThen(walks.get(name));
        });
        walks.forEach((name, walk) -> found.put(name, new OpenSteps(walk.finish(), doubt)));
        return found;
    }
}
