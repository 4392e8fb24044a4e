package dev.confab.internal.settings;

import dev.confab.internal.state.rollout.Candidates;
import dev.confab.internal.state.rollout.LabelHashes;
import dev.confab.internal.state.rollout.RequestFilter;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Origin;
import dev.confab.settings.Reading;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a setting shows at one moment: its value, and what requests in rollouts get instead. Each combination of these rollouts has
 * a <i>variant</i>: bit {@code i} of its number says that the request is in rollout {@code i}, so variant 0 is the value itself. Immutable.
 */
public final class SettingValue<T> {

    private static final Object[] NO_VARIANTS = {};

    private final T value;
    private final Origin origin;
    private final Map<String, VersionedValue> sources;
    private final List<Candidates> forNode;
    private final List<Candidates> forRequests;

    /** With {@link #onlyCandidate} the fast path for a setting in one rollout. */
    private final @Nullable RequestFilter onlyFilter;

    private final T onlyCandidate;

    private final Object[] variants;

    private SettingValue(
            Reading<T> reading,
            Map<String, VersionedValue> sources,
            List<Candidates> forNode,
            List<Candidates> forRequests,
            Object[] variants) {
        this.value = reading.value();
        this.origin = reading.origin();
        this.sources = sources;
        this.forNode = forNode;
        this.forRequests = forRequests;
        this.variants = variants;
        this.onlyFilter = forRequests.size() == 1 ? forRequests.get(0).filter() : null;
        this.onlyCandidate = onlyFilter == null ? value : variant(1);
    }

    /** A value that no rollout concerns. */
    public static <T> SettingValue<T> of(Reading<T> reading) {
        return of(reading, Map.of(), List.of());
    }

    /** A value that was made of those keys, with those candidates. */
    static <T> SettingValue<T> of(Reading<T> reading, Map<String, VersionedValue> sources, List<Candidates> forNode) {
        return new SettingValue<>(reading, sources, forNode, List.of(), NO_VARIANTS);
    }

    /** Returns this value with variants for those rollouts. If the function has none for a number, such requests get this value. */
    SettingValue<T> withVariants(List<Candidates> rollouts, IntFunction<Optional<T>> variant) {
        Object[] all = rollouts.isEmpty() ? NO_VARIANTS : new Object[1 << rollouts.size()];
        Arrays.setAll(all, number -> number == 0 ? value : variant.apply(number).orElse(value));
        return new SettingValue<>(reading(), sources, forNode, rollouts, all);
    }

    public T value() {
        return value;
    }

    /** The value for the subject with these hashes. */
    public T valueFor(long idHash, LabelHashes labelHashes) {
        if (onlyFilter != null) {
            return onlyFilter.admits(idHash, labelHashes) ? onlyCandidate : value;
        }
        return variants == NO_VARIANTS ? value : variant(variantFor(idHash, labelHashes));
    }

    private int variantFor(long idHash, LabelHashes labelHashes) {
        int number = 0;
        for (int i = 0; i < forRequests.size(); i++) {
            number |= forRequests.get(i).filter().admits(idHash, labelHashes) ? 1 << i : 0;
        }
        return number;
    }

    @SuppressWarnings("unchecked") // withVariants puts in nothing else
    T variant(int number) {
        return (T) variants[number];
    }

    public Reading<T> reading() {
        return new Reading<>(value, origin);
    }

    public Origin origin() {
        return origin;
    }

    /** The keys of which the value was made. */
    Map<String, VersionedValue> sources() {
        return sources;
    }

    /** The keys that were written, removed or replaced by another layer's since that value, sorted. */
    List<String> keysChangedSince(SettingValue<?> earlier) {
        return Stream.concat(sources.keySet().stream(), earlier.sources.keySet().stream())
                .filter(key -> !Objects.equals(sources.get(key), earlier.sources.get(key)))
                .distinct()
                .sorted()
                .toList();
    }

    /** The candidates with which the value was made. */
    List<Candidates> forNode() {
        return forNode;
    }

    /** The candidates with which the variants were made. */
    List<Candidates> forRequests() {
        return forRequests;
    }

    boolean hasCandidates() {
        return !forNode.isEmpty() || !forRequests.isEmpty();
    }
}
