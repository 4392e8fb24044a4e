package dev.confab.internal.settings;

import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.seal.WithheldException;
import dev.confab.internal.state.rollout.Candidates;
import dev.confab.internal.text.Passwords;
import dev.confab.settings.Reading;
import java.lang.ref.ReferenceQueue;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Keeps a setting up to date that follows from another. Confined to the binding's turns once it is made. */
final class Derivation<T, R> extends SettingUpdater<R> {

    private final SettingUpdater<T> source;
    private final Function<? super T, ? extends R> function;
    private final Handle handle;
    private SettingValue<T> from;
    private boolean isRejected;
    private boolean isCutShort;

    /** How the setting that others follow from refers to them. */
    static final class Handle extends SettingUpdater.Handle<Derivation<?, ?>> {

        private final Set<Handle> siblings;

        private Handle(
                Derivation<?, ?> derivation, Set<Handle> siblings, ReferenceQueue<? super Derivation<?, ?>> gone) {
            super(derivation, gone);
            this.siblings = siblings;
        }

        @Override
        void forget() {
            siblings.remove(this);
        }
    }

    private Derivation(
            SettingUpdater<T> source,
            Function<? super T, ? extends R> function,
            SettingValue<R> first,
            SettingValue<T> from) {
        super(source.name() + " mapped", first.value(), first);
        this.source = source;
        this.function = function;
        this.from = from;
        this.handle = new Handle(
                this, source.followers().derivations(), binding().hub().kept().gone());
    }

    /** @throws IllegalArgumentException where the function fails now, and for the default as well */
    static <T, R> Derivation<T, R> of(SettingUpdater<T> source, Function<? super T, ? extends R> function) {
        SettingValue<T> from = source.current();
        Derivation<T, R> derivation;
        try {
            derivation = new Derivation<>(source, function, derived(apply(function, from.value()), from), from);
        } catch (Throwable e) {
            Reading<R> first = new Reading<>(
                    ofDefault(source, function, e),
                    Origins.ofDefault(from.origin().key()));
            derivation = new Derivation<>(source, function, SettingValue.of(first), from);
            derivation.isCutShort = e instanceof OutOfMemoryError;
            if (!derivation.isCutShort) {
                derivation.reject(e);
            }
        }
        derivation.showWithVariants(derivation.last());
        return derivation;
    }

    private static <R> SettingValue<R> derived(R value, SettingValue<?> from) {
        return SettingValue.of(new Reading<>(value, from.origin()), from.sources(), from.forNode());
    }

    private static <T, R> R ofDefault(
            SettingUpdater<T> source, Function<? super T, ? extends R> function, Throwable forPresent) {
        try {
            return apply(function, source.fallback());
        } catch (Throwable e) {
            String secret = source.binding().secret();
            Throwable cause = secret == null ? e : WithheldException.of(e);
            if (e != forPresent) {
                cause.addSuppressed(secret == null ? forPresent : WithheldException.of(forPresent));
            }
            throw new IllegalArgumentException(
                    "the function must have a value for the default of " + source + "; "
                            + BindingError.reason(e, secret),
                    cause);
        }
    }

    private static <T, R> R apply(Function<? super T, ? extends R> function, T value) {
        return Objects.requireNonNull(function.apply(value), "the function returned null");
    }

    @Override
    Binding<?> binding() {
        return source.binding();
    }

    @Override
    Handle handle() {
        return handle;
    }

    @Override
    SettingUpdater<T> source() {
        return source;
    }

    @Override
    R valueWithoutKeys() {
        return apply(function, source.valueWithoutKeys());
    }

    /** Follows the other from now on. What that has is read afterwards, so that no change is missed. */
    void begin() {
        SettingValue<T> used = from;
        source.followers().derivations().add(handle);
        if (source.current() != used || isCutShort) { // it may have changed before this setting was registered
            binding().followAndWait();
        }
    }

    @Override
    void rise() {
        source.rise();
        source.followers().derivations().add(handle);
        super.rise();
    }

    /** Brings it up to date, and those that follow from it. */
    void followSource() {
        SettingValue<T> next = source.present();
        if (next == null || isResting()) {
            return;
        }
        if (next != from || present() == null || isCutShort) {
            boolean isUnchangedByRollout =
                    !isRejected && next.value() == from.value() && (next.hasCandidates() || from.hasCandidates());
            isUnchangedByRollout &= !isCutShort;
            isCutShort = true;
            from = next;
            try {
                showWithVariants(derived(isUnchangedByRollout ? last().value() : apply(function, next.value()), next));
                isRejected = false;
                binding().hub().refused().accepted(this);
            } catch (Throwable e) { // whatever it throws: the others that follow go on
                Retry.rethrowShortage(e);
                showWithVariants(lastGood(next.forNode()));
                reject(e);
            }
            isCutShort = false;
        }
        followers().updateDerivations();
    }

    private void showWithVariants(SettingValue<R> value) {
        if (value != present() || value.hasCandidates() || from.hasCandidates()) {
            show(value.withVariants(from.forRequests(), this::variant));
        }
    }

    private Optional<R> variant(int number) {
        T candidate = from.variant(number);
        try {
            return candidate == from.value() ? Optional.empty() : Optional.of(apply(function, candidate));
        } catch (Throwable e) { // such requests get the value of all others
            Retry.rethrowShortage(e);
            IntStream.range(0, from.forRequests().size())
                    .filter(bit -> (number >> bit & 1) == 1)
                    .forEach(bit -> report(from.forRequests().get(bit), e));
            return Optional.empty();
        }
    }

    private void reject(Throwable cause) {
        isRejected = true;
        from.forNode().forEach(candidates -> report(candidates, cause));
        String text = from.value() instanceof String own ? own : "";
        String reason = Passwords.withoutValue(
                BindingError.reason(cause, binding().secret()), from.origin().key(), text);
        binding().hub().refused().rejected(this, from.origin(), "the function of map failed: " + reason);
    }

    private void report(Candidates candidates, Throwable cause) {
        binding()
                .hub()
                .faults()
                .report(
                        candidates.rollout(),
                        "the function of " + this + " threw " + cause.getClass().getName());
    }
}
