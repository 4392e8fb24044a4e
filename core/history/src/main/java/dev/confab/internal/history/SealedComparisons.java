package dev.confab.internal.history;

import dev.confab.history.Comparison;
import dev.confab.internal.concurrent.Attachments;

/** Knows which comparisons hold secrets; the record itself cannot. Thread-safe. */
public final class SealedComparisons {

    private static final Attachments<Comparison, Boolean> IS_SEALED = new Attachments<>(false);

    private SealedComparisons() {}

    /** Returns the comparison. If it is of a namespace under a sealed prefix, its texts show no value from now on. */
    public static Comparison marked(Comparison comparison, boolean isSealed) {
        return isSealed ? IS_SEALED.attach(comparison, true) : comparison;
    }

    public static boolean isSealed(Comparison comparison) {
        return IS_SEALED.of(comparison);
    }
}
