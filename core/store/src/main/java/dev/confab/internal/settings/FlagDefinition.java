package dev.confab.internal.settings;

import dev.confab.internal.flags.FlagRules;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.flags.Placeholder;
import dev.confab.internal.replica.LayeredValues;
import java.util.List;
import java.util.Set;

/**
 * The rules of one flag. They are parsed before their placeholders are read, so no item of a list can add a rule.
 *
 * @param flag its name, without the prefix
 */
record FlagDefinition<T>(String flag, TypeDecoder<T> type) implements SettingDefinition<FlagRules<T>> {

    private static final TypeDecoder<List<String>> LIST = TypeDecoder.listOf(TypeDecoder.of(String.class));

    @Override
    public String name() {
        return FlagText.key(flag);
    }

    @Override
    public Resolution<FlagRules<T>> make(EffectiveTexts texts) {
        List<String> found = texts.spellings(name());
        if (found.isEmpty()) {
            return new Resolution.Unset<>();
        }
        String key = found.contains(name()) ? name() : found.get(0);
        try {
            KeyDefinition.requireOneSpelling(name(), found);
            if (texts.isEmptyVariable(key)) {
                return failed(key, BindingError.NOTHING);
            }
            FlagText text = FlagText.parse(texts.unresolved(key));
            return new Resolution.Made<>(
                    FlagRules.of(flag, text, type::decode, list -> items(list, texts)), texts.origin(key));
        } catch (IllegalArgumentException e) {
            return failed(key, BindingError.reason(e, texts.secrets().secretIn(key)));
        }
    }

    private Resolution<FlagRules<T>> failed(String key, String reason) {
        return new Resolution.Failed<>(List.of(new BindingError(key, reason)), Set.of(key));
    }

    /** Reads a list as a setting would, in either form. */
    private static List<String> items(Placeholder list, EffectiveTexts texts) {
        String key = list.key();
        Resolution<List<String>> items = KeyDefinition.makeOfParts(key, LIST.part(), texts);
        if (items instanceof Resolution.Made<List<String>> made) {
            return made.value();
        } else if (items instanceof Resolution.Failed<List<String>> failed) {
            throw new IllegalArgumentException(
                    "its list cannot be read: " + failed.faults().get(0));
        }
        return list.fallback()
                .map(LIST::decode)
                .orElseThrow(() -> new IllegalArgumentException("its list " + key
                        + " has no value; set that key, or write ${" + key + ":} for a list that may be missing"));
    }

    /** Rules may have thousands of items. */
    @Override
    public boolean isLight(LayeredValues present) {
        return false;
    }
}
