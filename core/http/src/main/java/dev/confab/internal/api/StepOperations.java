package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.PlanMessages.Rotation;
import dev.confab.internal.api.message.PlanMessages.StepsBody;
import dev.confab.internal.api.message.PlanMessages.StepsView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.plan.Rotations;
import dev.confab.internal.emergency.OpenSteps;
import dev.confab.internal.emergency.StepSearch;
import dev.confab.internal.history.History;
import dev.confab.internal.state.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the emergency steps that still hold against files, and the rotations of secrets. */
final class StepOperations {

    private StepOperations() {}

    static Record list(Call call) {
        if (call.masks().isPresent()) {
            throw new IllegalArgumentException(
                    "steps cannot be masked, since files are compared with them; leave out masked");
        }
        StepsBody asked = call.body(StepsBody.class);
        asked.namespaces().forEach(call::requireReadable);
        return find(call, asked);
    }

    static StepsView find(Call call, StepsBody asked) {
        State state = call.state();
        History history = call.node().history();
        Stream<String> below = asked.in().stream()
                .flatMap(path ->
                        Reads.names(call, Optional.of(path).filter(in -> !in.equals(Grant.EVERYTHING)), false)
                                .stream());
        Set<String> withSteps = Stream.concat(asked.namespaces().stream(), below)
                .filter(namespace -> StepSearch.mayFind(state, namespace))
                .collect(Collectors.toSet());
        Set<String> searched = new HashSet<>(withSteps);
        asked.namespaces().stream().filter(state.seals()::covers).forEach(searched::add);
        if (!searched.isEmpty() && history.isOn() && !NodeOperations.awaitHistory(call) && !withSteps.isEmpty()) {
            throw new Problem(Problem.Type.NO_QUORUM, "this node is still fetching its history; try again");
        }
        List<Rotation> rotations = new ArrayList<>();
        Map<String, OpenSteps> found = StepSearch.find(history, state, searched, name -> Rotations.reader(rotations));
        rotations.forEach(rotation -> call.reserveEntries(rotation.replaced().size() + 1L));
        found.keySet().retainAll(withSteps);
        found.values().removeIf(OpenSteps::isEmpty);
        found.values().stream()
                .flatMap(open -> open.steps().stream())
                .forEach(step -> step.all().forEach(taken -> reserve(call, taken.values())));
        return new StepsView(found, rotations);
    }

    private static void reserve(Call call, Map<String, String> values) {
        call.reserveEntries(values.size() + 1L);
        values.forEach((key, value) -> call.reserve((long) key.length() + value.length()));
    }
}
