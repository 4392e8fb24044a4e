package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.rollout.RolloutStatus;
import dev.confab.watch.Subscription;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The check that fails while a rollout is open whose candidates a bean did not take. Thread-safe. */
final class BeanCheck implements AutoCloseable {

    private final Confab confab;
    private final LayeredMap layers;
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();
    private final Subscription subscription;

    BeanCheck(Confab confab, LayeredMap layers) {
        this.confab = confab;
        this.layers = layers;
        this.subscription = confab.check("spring-beans", this::isHealthy);
    }

    void onRejected(ChangedProperties changed) {
        String self = confab.status().node();
        confab.rollouts().stream()
                .filter(rollout ->
                        !rollout.audience().isRequests() && rollout.nodes().contains(self))
                .filter(rollout -> keys(rollout).map(ChangedProperties::nameOf).anyMatch(changed::contains))
                .forEach(rollout -> rejected.add(rollout.id()));
    }

    private Stream<String> keys(RolloutStatus rollout) {
        return layers.namespaces().stream()
                .flatMap(name -> Stream.ofNullable(rollout.changes().get(name)))
                .flatMap(changes -> changes.keys().stream());
    }

    private boolean isHealthy() {
        rejected.removeIf(id -> confab.rollouts().stream()
                .noneMatch(rollout -> rollout.id().equals(id) && rollout.phase().isOpen()));
        return rejected.isEmpty();
    }

    @Override
    public void close() {
        subscription.close();
    }
}
