package dev.confab;

import dev.confab.internal.checks.Encryption;
import dev.confab.internal.emergency.FileGuard;
import dev.confab.internal.emergency.OpenSteps;
import dev.confab.internal.emergency.StepGuard;
import dev.confab.internal.emergency.StepSearch;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.history.History;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.ImportMode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the {@link FileGuard} on a file with this node's history, for imports and file sources. Used by one thread at a time. */
record NodeGuard(History history, Encryption encryption, Force force) {

    /** How long a node that has just joined waits for the earlier commits. */
    private static final Duration HISTORY_MAX = Duration.ofSeconds(3);

    /** False if the state alone shows that a file is written as it is. Does not block. */
    static boolean mayChange(State state, String namespace) {
        return state.namespace(SystemNamespaces.expiry(namespace)).size() > 0 || StepSearch.mayFind(state, namespace);
    }

    /** Blocks if {@link StepSearch#mayFind} is true. */
    GuardedFile guard(State state, String namespace, ImportMode mode, Map<String, String> values) {
        if (!mayChange(state, namespace)) {
            return GuardedFile.asItIs(values);
        }
        Map<String, Optional<String>> beneath = new HashMap<>();
        for (String key : state.namespace(SystemNamespaces.expiry(namespace)).keys()) {
            ScheduleIndex.expiry(state, namespace, key).ifPresent(expiry -> beneath.put(key, expiry.beneath()));
        }
        StepGuard.Write write = new StepGuard.Write(
                namespace, KeyOrder.values(state, namespace), values, mode == ImportMode.REPLACE, encryption);
        OpenSteps open = StepSearch.mayFind(state, namespace) ? steps(state, namespace) : OpenSteps.NONE;
        return new FileGuard(write, beneath).guard(open, force.covers(Code.EMERGENCY_STEP));
    }

    private OpenSteps steps(State state, String namespace) {
        boolean isFilled = !history.isOn() || history.awaitEarlier(HISTORY_MAX);
        OpenSteps found = StepSearch.find(history, state, List.of(namespace), name -> commit -> {})
                .getOrDefault(namespace, OpenSteps.NONE);
        return isFilled ? found : new OpenSteps(found.steps(), Optional.of("this node is still fetching its history"));
    }
}
