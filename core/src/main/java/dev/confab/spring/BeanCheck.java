package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.rollout.RolloutStatus;
import dev.confab.watch.Subscription;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The check that fails while a rollout is open whose candidates a bean did not take, and waits for one that is at it. Thread-safe. */
final class BeanCheck implements AutoCloseable {

    /** Below the limit for checks, so that a bean which hangs does not fail later rollouts too. */
    private static final long UPDATE_SECONDS_MAX = 8;

    private final Confab confab;
    private final LayeredMap layers;
    private final Map<String, CompletableFuture<Boolean>> takenByRollout = new ConcurrentHashMap<>();
    private final Subscription subscription;

    BeanCheck(Confab confab, LayeredMap layers) {
        this.confab = confab;
        this.layers = layers;
        this.subscription = confab.check("spring-beans", this::isHealthy);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the map keeps it
    void onUpdate(ChangedProperties changed, CompletableFuture<Boolean> isTaken) {
        confab.rollouts().stream()
                .filter(rollout -> !rollout.audience().isForRequests() && rollout.isActiveHere())
                .filter(rollout -> keys(rollout).map(ChangedProperties::nameOf).anyMatch(changed::contains))
                .forEach(rollout -> takenByRollout.merge(
                        rollout.id(), isTaken, (others, one) -> others.thenCombine(one, Boolean::logicalAnd)));
    }

    private Stream<String> keys(RolloutStatus rollout) {
        return layers.namespaces().stream()
                .flatMap(name -> Stream.ofNullable(rollout.changes().get(name)))
                .flatMap(changes -> changes.keys().stream());
    }

    private boolean isHealthy() throws ExecutionException, InterruptedException, TimeoutException {
        takenByRollout
                .keySet()
                .removeIf(id -> confab.rollouts().stream()
                        .noneMatch(rollout ->
                                rollout.id().equals(id) && rollout.phase().isOpen()));
        for (CompletableFuture<Boolean> isTaken : takenByRollout.values()) {
            if (!isTaken.get(UPDATE_SECONDS_MAX, TimeUnit.SECONDS)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        subscription.close();
    }
}
