package dev.confab.settings;

import dev.confab.internal.flags.FlagRules;

/** What a subject gets from a {@link Flag}, and why. Immutable. */
public final class FlagResult<T> {

    private final FlagRules.Match<T> match;

    FlagResult(FlagRules.Match<T> match) {
        this.match = match;
    }

    public T value() {
        return match.value();
    }

    public FlagReason reason() {
        return match.reason();
    }

    /** The number of the rule that matched, from 1; 0 if the flag is {@linkplain FlagReason#UNSET unset}. */
    public int ruleNumber() {
        return match.rule();
    }

    /** That rule as it was written, with its placeholders; empty if the flag is unset. */
    public String rule() {
        return match.text();
    }

    /** Without the value and the rule's text, which may be sealed. */
    @Override
    public String toString() {
        return "FlagResult[" + reason() + ", rule " + ruleNumber() + "]";
    }
}
