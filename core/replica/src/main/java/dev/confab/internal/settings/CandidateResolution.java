package dev.confab.internal.settings;

import dev.confab.internal.replica.CandidateFaults;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.state.rollout.Candidates;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes a setting's value on a node that may have candidates, and its {@linkplain SettingValue variants} for requests. A candidate that
 * the setting rejects is reported, and the stable value counts in its place. Used once, by one thread.
 */
final class CandidateResolution<T> {

    /** How many rollouts for requests one setting can be in: it holds a value for each combination of them. */
    static final int REQUEST_ROLLOUTS_MAX = 4;

    private final Function<LayeredValues, ResolvedValue<T>> resolver;
    private final CandidateFaults faults;
    private final LayeredValues shown;
    private final List<Variant<T>> variants = new ArrayList<>();
    private final List<Candidates> forRequests = new ArrayList<>();
    private final Set<ResolvedValue.Refused> refused = new LinkedHashSet<>();
    private List<Candidates> forNode;
    private Resolution.Asked asked = Resolution.Asked.NOTHING;

    private record Variant<T>(LayeredValues values, ResolvedValue<T> resolved) {}

    /** Makes the value of what the node shows, and nothing else yet. */
    CandidateResolution(
            Function<LayeredValues, ResolvedValue<T>> resolver, LayeredValues shown, CandidateFaults faults) {
        this.resolver = resolver;
        this.faults = faults;
        this.shown = shown;
        variants.add(resolve(shown));
        this.forNode = Candidates.forNode(concerned());
    }

    /** Whether there is a value, and {@link #complete} has nothing to add. */
    boolean isComplete() {
        return !(variant(0).attempt() instanceof Resolution.Failed<T>)
                && nextForRequests().isEmpty();
    }

    /** Falls back to the stable value if need be, and makes the variants. */
    void complete() {
        if (!forNode.isEmpty() && !refused.isEmpty()) {
            Variant<T> stable = resolve(shown.stable());
            if (rejects(variants.get(0), stable, forNode)) {
                variants.set(0, stable);
                forNode = List.of();
            }
        }
        // One at a time: a placeholder in a candidate may lead to a key of another rollout.
        for (Optional<Candidates> next = nextForRequests(); next.isPresent(); next = nextForRequests()) {
            if (forRequests.size() == REQUEST_ROLLOUTS_MAX) {
                faults.report(
                        next.get().rollout(),
                        "a setting can be in " + REQUEST_ROLLOUTS_MAX + " rollouts for requests, this is one more");
                return;
            }
            addVariants(next.get());
        }
    }

    private void addVariants(Candidates candidates) {
        forRequests.add(candidates);
        for (Variant<T> without : List.copyOf(variants)) {
            Variant<T> with = resolve(without.values().forRequest(candidates));
            variants.add(rejects(with, without, List.of(candidates)) ? without : with);
        }
    }

    /** Reports what is wrong only with the candidates, and returns whether something is. */
    private boolean rejects(Variant<T> with, Variant<T> without, List<Candidates> candidates) {
        Optional<ResolvedValue.Refused> first = with.resolved().refused().stream()
                .filter(one -> !without.resolved().refused().contains(one))
                .findFirst();
        first.ifPresent(
                one -> candidates.forEach(each -> faults.report(each.rollout(), "a setting rejects " + one.fault())));
        return first.isPresent();
    }

    private Variant<T> resolve(LayeredValues values) {
        ResolvedValue<T> resolved = resolver.apply(values);
        asked = resolved.asked().and(asked);
        refused.addAll(resolved.refused());
        return new Variant<>(values, resolved);
    }

    private Optional<Candidates> nextForRequests() {
        return concerned().stream()
                .filter(each -> !each.isForNode() && !forRequests.contains(each))
                .findFirst();
    }

    private List<Candidates> concerned() {
        return shown.state().candidates().stream()
                .filter(each ->
                        shown.namespaces().stream().map(each::uniformKeysIn).anyMatch(asked::includesAny))
                .toList();
    }

    ResolvedValue<T> variant(int number) {
        return variants.get(number).resolved();
    }

    List<Candidates> forNode() {
        return forNode;
    }

    List<Candidates> forRequests() {
        return List.copyOf(forRequests);
    }

    /** Key and namespace of a sealed value of which any variant is made. */
    Optional<String> secret() {
        return variants.stream()
                .flatMap(variant -> Stream.ofNullable(variant.resolved().secret()))
                .findFirst();
    }

    boolean hasCandidates() {
        return !forNode.isEmpty() || !forRequests.isEmpty();
    }

    /** What any variant did without, or failed at. */
    List<ResolvedValue.Refused> refused() {
        return List.copyOf(refused);
    }

    /** What any variant asked for. */
    Resolution.Asked asked() {
        return asked;
    }
}
