package dev.confab.internal.settings;

import dev.confab.watch.Told;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Who hears of the changes of one setting: its listeners, and the settings that are derived from it. Thread-safe. */
final class Followers<T> {

    private final Set<Derivation.Handle> derivations = ConcurrentHashMap.newKeySet();
    private final Collection<SettingSubscription<T>> subscriptions = new ConcurrentLinkedQueue<>();

    Set<Derivation.Handle> derivations() {
        return derivations;
    }

    void add(SettingSubscription<T> subscription) {
        subscriptions.add(subscription);
    }

    boolean remove(SettingSubscription<T> subscription) {
        return subscriptions.remove(subscription);
    }

    boolean isEmpty() {
        return subscriptions.isEmpty() && derivations.isEmpty();
    }

    boolean wereTold(long revision) {
        return subscriptions.stream().allMatch(subscription -> subscription.wasTold(revision));
    }

    /** The setting may have another value. */
    void signalListeners() {
        subscriptions.forEach(SettingSubscription::signal);
    }

    /** Brings the derived settings up to date. One call at a time. */
    void updateDerivations() {
        for (Derivation.Handle handle : derivations) {
            Derivation<?, ?> derivation = handle.get();
            if (derivation != null) {
                derivation.followSource();
            }
        }
    }

    /** What the listeners of this setting, and of those derived from it, were told last. */
    Stream<Told> told() {
        return Stream.concat(
                subscriptions.stream().flatMap(subscription -> subscription.told().stream()),
                derivations.stream()
                        .flatMap(handle -> Stream.ofNullable(handle.get()))
                        .flatMap(derivation -> derivation.followers().told()));
    }

    /** A future that completes when the listeners were told of the value that the setting has now. */
    CompletableFuture<Void> toldNewest() {
        return CompletableFuture.allOf(
                subscriptions.stream().map(SettingSubscription::toldNewest).toArray(CompletableFuture<?>[]::new));
    }
}
