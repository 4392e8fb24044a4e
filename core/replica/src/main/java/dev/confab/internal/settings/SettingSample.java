package dev.confab.internal.settings;

import dev.confab.internal.replica.CandidateFaults;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.settings.Reading;
import java.util.Map;

/**
 * What a binding had at one moment. That is enough to work out its value at a later revision without waiting for it. Immutable.
 *
 * @param isIdle whether it had taken all changes of which it was notified
 * @param isGood whether {@code last} stays if a later value is rejected; otherwise a lower layer counts
 * @param lastStable its last value without candidates for the node
 */
record SettingSample<T>(
        Binding<T> binding, boolean isIdle, boolean isGood, SettingValue<T> last, SettingValue<T> lastStable) {

    /** The order matters: a binding that is found idle has published its value before. */
    static <T> SettingSample<T> of(Binding<T> binding) {
        boolean isIdle = !binding.isBusy() && !binding.isResting();
        return new SettingSample<>(binding, isIdle, binding.isGood(), binding.last(), binding.lastStable());
    }

    /** Stands for the time before that binding had a value. */
    static <T> SettingSample<T> before(Binding<T> binding) {
        SettingValue<T> unset = SettingValue.of(new Reading<>(
                binding.fallback(), Origins.ofDefault(binding.recipe().name())));
        return new SettingSample<>(binding, false, false, unset, unset);
    }

    /** Returns what the binding would make of those values, which must not be older than this sample. Reports no rejection. */
    SettingValue<T> valueAt(LayeredValues values) {
        CandidateResolution<T> resolution = new CandidateResolution<>(
                each -> ResolvedValue.of(binding.recipe(), each, !isGood), values, CandidateFaults.IGNORED);
        resolution.complete();
        SettingValue<T> own = binding.reading(resolution.variant(0))
                .map(reading -> SettingValue.of(reading, Map.of(), resolution.forNode()))
                .orElseGet(() -> resolution.forNode().containsAll(last.forNode()) ? last : lastStable);
        return own.withVariants(
                resolution.forRequests(),
                number -> binding.reading(resolution.variant(number)).map(Reading::value));
    }
}
