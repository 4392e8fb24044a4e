package dev.confab.internal.api.plan;

import dev.confab.internal.api.message.PlanMessages.StepsBody;
import dev.confab.internal.api.message.PlanMessages.StepsView;
import dev.confab.internal.api.message.RolloutMessages.RolloutList;
import dev.confab.internal.api.message.ValueMessages.Contents;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** What a plan reads of a cluster, as far as the caller may. */
public interface ClusterReader {

    String position();

    /** All rollouts, with the digests of aborted ones. */
    RolloutList rolloutsWithDigests();

    List<PendingView> pending();

    Set<String> sealedPrefixes();

    StepsView openSteps(StepsBody asked);

    /** Passes on the namespaces at or below the path, or all for null. */
    void forEachNamespace(@Nullable String path, BiConsumer<String, Contents> action);
}
