package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.settings.Resolution.Asked;
import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What came of making a setting's value, if need be without what is at fault: then the next layer counts, or the default of a field.
 * Immutable.
 *
 * @param attempt the last one
 * @param refused what it did without, or failed at
 * @param asked what decides on what comes of the next
 * @param isWhole whether it has all that is agreed on
 * @param texts what the last attempt read, by key
 * @param sources the same with their versions
 * @param secret key and namespace of one of these that is sealed; null if none is
 * @param unreadable makes the exception for a secret that it needs and cannot read; null if there is none
 */
record ResolvedValue<T>(
        Resolution<T> attempt,
        List<Refused> refused,
        Asked asked,
        boolean isWhole,
        Map<String, String> texts,
        Map<String, VersionedValue> sources,
        @Nullable String secret,
        @Nullable Supplier<RuntimeException> unreadable) {

    /** After how many attempts a value is given up: each does without one layer of some keys. */
    private static final int TRIES_MAX = 100;

    /**
     * A value that was not taken.
     *
     * @param value null where the fault is not that of one key
     */
    record Refused(BindingError fault, @Nullable VersionedValue value) {}

    /** Makes it of these values as they are, or not at all. */
    static <T> ResolvedValue<T> once(SettingDefinition<T> recipe, LayeredValues values) {
        EffectiveTexts texts = new EffectiveTexts(values);
        Resolution<T> attempt = recipe.make(texts);
        return new ResolvedValue<>(
                attempt,
                refused(attempt, values),
                texts.asked(),
                true,
                texts.read(),
                texts.sources(),
                texts.secrets().firstSecret(),
                texts.secrets().failure());
    }

    /**
     * Makes it without what is at fault. What this process overrides is always given up for what is agreed on. A secret that cannot be
     * read is never left out: a default password would take its place.
     *
     * @param isPartAllowed whether it may also do without some of what is agreed on: there is no good value that could stay
     */
    static <T> ResolvedValue<T> of(SettingDefinition<T> recipe, LayeredValues all, boolean isPartAllowed) {
        ResolvedValue<T> resolvedValue = once(recipe, all);
        LayeredValues values = all;
        for (int tries = 1;
                tries < TRIES_MAX
                        && resolvedValue.unreadable == null
                        && resolvedValue.attempt instanceof Resolution.Failed<T> failed;
                tries++) {
            LayeredValues left = values.without(failed.spoilt(), true);
            boolean isWhole = resolvedValue.isWhole;
            if (left == values && isPartAllowed) {
                left = withoutAgreed(values, failed.spoilt());
                isWhole = false;
            }
            if (left == values) {
                return resolvedValue;
            }
            Optional<String> lost = lostCiphertext(values, left);
            if (lost.isPresent()) {
                return resolvedValue.blockedBy(lost.get(), values);
            }
            values = left;
            resolvedValue = resolvedValue.then(once(recipe, values), isWhole);
        }
        return resolvedValue;
    }

    /** Where nothing is at these keys that could be left out, what is above them cannot do without it. */
    private static LayeredValues withoutAgreed(LayeredValues values, Set<String> spoilt) {
        LayeredValues left = values.without(spoilt, false);
        Set<String> keys = spoilt;
        while (left == values && !keys.stream().allMatch(String::isEmpty)) {
            keys = keys.stream().map(KeyNames::above).collect(Collectors.toSet());
            left = values.without(keys, false);
        }
        return left;
    }

    /** A key is also left out unread: if it has two spellings, or follows a gap in a list. */
    private static Optional<String> lostCiphertext(LayeredValues values, LayeredValues left) {
        if (!values.hasSealedLayer()) {
            return Optional.empty();
        }
        return values.values().keys().stream()
                .filter(key -> values.isCiphertext(key) && !Objects.equals(values.value(key), left.value(key)))
                .findFirst();
    }

    private ResolvedValue<T> blockedBy(String key, LayeredValues values) {
        return new ResolvedValue<>(
                attempt,
                refused,
                asked,
                isWhole,
                texts,
                sources,
                secret,
                () -> values.failure(key).orElseThrow());
    }

    private ResolvedValue<T> then(ResolvedValue<T> next, boolean isNextWhole) {
        List<Refused> all = new ArrayList<>(refused);
        next.refused.stream().filter(one -> !all.contains(one)).forEach(all::add);
        return new ResolvedValue<>(
                next.attempt,
                all,
                asked.and(next.asked),
                isNextWhole,
                next.texts,
                next.sources,
                next.secret,
                next.unreadable);
    }

    private static List<Refused> refused(Resolution<?> attempt, LayeredValues values) {
        return attempt instanceof Resolution.Failed<?> failed
                ? failed.faults().stream()
                        .filter(fault -> !fault.reason().equals(BindingError.NOTHING))
                        .map(fault -> fault.ofLatest(values.values()))
                        .map(fault -> new Refused(fault, values.values().lookup(fault.key())))
                        .toList()
                : List.of();
    }
}
