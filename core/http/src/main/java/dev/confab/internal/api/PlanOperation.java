package dev.confab.internal.api;

import dev.confab.internal.api.message.PlanMessages.PlanBody;
import dev.confab.internal.api.message.PlanMessages.StepsBody;
import dev.confab.internal.api.message.PlanMessages.StepsView;
import dev.confab.internal.api.message.RolloutMessages.RolloutList;
import dev.confab.internal.api.message.ValueMessages.Contents;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.plan.ClusterReader;
import dev.confab.internal.api.plan.Planner;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a plan from this node's state and history. Used once. */
final class PlanOperation implements ClusterReader {

    private final Call call;

    private PlanOperation(Call call) {
        this.call = call;
    }

    static Record plan(Call call) {
        PlanBody files = call.body(PlanBody.class);
        Stream.concat(files.values().keySet().stream(), files.rules().keySet().stream())
                .forEach(call::requireReadable);
        return new Planner(files, new PlanOperation(call)).plan();
    }

    @Override
    public String position() {
        return call.position().toString();
    }

    @Override
    public RolloutList rolloutsWithDigests() {
        return RolloutOperations.list(call, false, true);
    }

    @Override
    public List<PendingView> pending() {
        return PendingOperations.list(call).pending();
    }

    @Override
    public Set<String> sealedPrefixes() {
        return call.state().seals().all().stream().map(Seal::prefix).collect(Collectors.toSet());
    }

    @Override
    public StepsView openSteps(StepsBody asked) {
        return StepOperations.find(call, asked);
    }

    @Override
    public void forEachNamespace(@Nullable String path, BiConsumer<String, Contents> action) {
        State state = call.state();
        for (String name : Reads.names(call, Optional.ofNullable(path), true)) {
            action.accept(
                    name,
                    new Contents(
                            state.seals().covers(name),
                            call.valuesInOrder(name),
                            state.namespace(SystemNamespaces.schema(name)).toMap()));
        }
    }
}
