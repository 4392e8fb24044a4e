package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.flags.FlagType;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares the new text of a flag with the one that it replaces. Only applications know a flag's type, and whether a text is a flag at
 * all, so the old text decides. Immutable.
 *
 * @param old may be in a lower layer
 */
record FlagReplacement(FlagLayers.Stored old, FlagLayers.Stored now) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\s*+\\$\\{.*}\\s*+", Pattern.DOTALL);

    /** Empty if readers get the new text as they did the old one, or if the old one did not work. */
    Optional<Found> fault() {
        FlagType was = old.type();
        if (now.isAmbiguous()) {
            boolean worked = was != null || (old.isSealed() && !old.isAmbiguous());
            return Optional.of(Found.of(Code.FLAG_RULES, now.ambiguity(), worked));
        } else if (was == null || now.isSealed()) {
            return Optional.empty();
        }
        FlagType type = now.type();
        return type == null ? ofMistake(was) : ofType(was, type);
    }

    /** A key below {@code flags.} may also hold prose, or a placeholder for a framework that reads it as a property. */
    private Optional<Found> ofMistake(FlagType was) {
        boolean hasRules = old.looksLikeRules() || now.looksLikeRules();
        if (!hasRules && was == FlagType.STRING) {
            return Optional.empty();
        }
        boolean isRefused = hasRules || !PLACEHOLDER.matcher(now.text()).matches();
        return now.mistake().map(text -> Found.of(Code.FLAG_RULES, text, isRefused));
    }

    /** Applications that read a double take integers too, and those that read a string take any value. */
    private Optional<Found> ofType(FlagType was, FlagType type) {
        if (was == type) {
            return Optional.empty();
        } else if (was == FlagType.STRING) {
            return isTrueOrFalse()
                    ? Optional.empty()
                    : warning(was, type, "if it is a string, put its values in double quotes");
        } else if (was.isNumber() && type.isNumber()) {
            return warning(
                    was,
                    type,
                    was == FlagType.DECIMAL
                            ? "to keep the type, write a value with a fraction, as in 1.0"
                            : "applications that read an integer reject it");
        }
        return Optional.of(new Found(Code.FLAG_TYPE, now.otherType(was), refusal(was)));
    }

    /** Such a text mends a typo, or switches the flag off. */
    private boolean isTrueOrFalse() {
        return FlagText.parse(now.text()).values().stream()
                .allMatch(value -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false"));
    }

    private Optional<Found> warning(FlagType was, FlagType type, String advice) {
        return Optional.of(Found.warning(
                Code.FLAG_TYPE,
                now.key() + " in " + now.namespace() + " changes from " + was.noun() + " to " + type.noun()
                        + ", so callers that ask for the old type by OFREP may get their default; " + advice));
    }

    private String refusal(FlagType was) {
        return old.key() + " in " + old.namespace() + " is " + (was.isNumber() ? "a number" : was.noun())
                + ", but the new text" + (old.namespace().equals(now.namespace()) ? "" : " in " + now.namespace())
                + " has a value of another type, which its readers would not get; write "
                + (was.isNumber() ? "numbers like 20 or 0.5" : "true or false")
                + ", without quotes, or use a new name for a flag of another type";
    }
}
