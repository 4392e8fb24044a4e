package dev.confab.internal.settings;

import dev.confab.internal.flags.FlagRules;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.flags.Placeholder;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.seal.WithheldException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
            return withLists(key, FlagText.parse(texts.unresolved(key)), texts);
        } catch (IllegalArgumentException e) {
            return failed(key, BindingError.reason(e, texts.secrets().secretIn(key)));
        }
    }

    /** Reads each list as a setting would, in either form. A bad list is its own key's fault. */
    private Resolution<FlagRules<T>> withLists(String key, FlagText text, EffectiveTexts texts) {
        Map<Placeholder, List<String>> lists = new HashMap<>();
        for (Placeholder list : text.placeholders()) {
            Resolution<List<String>> items = KeyDefinition.makeOfParts(list.key(), LIST.part(), texts);
            if (items instanceof Resolution.Made<List<String>> made) {
                lists.put(list, made.value());
            } else if (items instanceof Resolution.Failed<List<String>> failed) {
                return new Resolution.Failed<>(failed.faults(), failed.spoilt());
            } else {
                texts.secrets().onMissingIn(key, list.key());
                if (list.fallback().isEmpty()) {
                    return missing(key, list.key(), texts);
                }
                lists.put(list, LIST.decode(list.fallback().get()));
            }
        }
        return new Resolution.Made<>(
                FlagRules.of(flag, text, type::decode, list -> Objects.requireNonNull(lists.get(list))),
                texts.origin(key));
    }

    /** The fault of both keys, so that whoever has removed the list is told too. Sealed rules do not name it. */
    private Resolution<FlagRules<T>> missing(String key, String list, EffectiveTexts texts) {
        String secret = texts.secrets().secretIn(key);
        if (secret != null) {
            return failed(key, WithheldException.reason("one of its lists has no value", secret));
        }
        String advice = " has no value; set that key, or write ${" + list + ":} for a list that may be missing";
        return new Resolution.Failed<>(
                List.of(
                        new BindingError(key, BindingError.cut("its list " + list + advice)),
                        new BindingError(list, BindingError.cut("this list of " + key + advice))),
                Set.of(key));
    }

    private Resolution<FlagRules<T>> failed(String key, String reason) {
        return new Resolution.Failed<>(List.of(new BindingError(key, reason)), Set.of(key));
    }

    /** Rules may have thousands of items. */
    @Override
    public boolean isLight(LayeredValues present) {
        return false;
    }
}
