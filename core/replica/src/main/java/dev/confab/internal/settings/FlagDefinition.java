package dev.confab.internal.settings;

import dev.confab.internal.flags.FlagRules;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.seal.WithheldException;
import dev.confab.internal.settings.FlagLists.BrokenListException;
import dev.confab.internal.settings.FlagLists.MissingListException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one flag. They are parsed before their placeholders are read, so no item of a list can add a rule.
 *
 * @param flag its name, without the prefix
 */
record FlagDefinition<T>(String flag, TypeDecoder<T> type) implements SettingDefinition<FlagRules<T>> {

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
        String key = found.get(0);
        if (found.size() > 1) { // even if one is the exact name, or the answer would depend on the reader's spelling
            BindingError both = new BindingError(key, FlagText.ambiguity(found), found.subList(1, found.size()));
            return new Resolution.Failed<>(List.of(both), Set.of(key));
        }
        try {
            if (texts.isEmptyVariable(key)) {
                return failed(key, BindingError.NOTHING);
            }
            return new Resolution.Made<>(rules(key, texts), texts.origin(key));
        } catch (BrokenListException e) {
            return new Resolution.Failed<>(e.failed().faults(), e.failed().spoilt());
        } catch (MissingListException e) {
            return missing(key, e, texts.secrets().secretIn(key));
        } catch (IllegalArgumentException e) {
            return failed(key, BindingError.reason(e, texts.secrets().secretIn(key)));
        }
    }

    private FlagRules<T> rules(String key, EffectiveTexts texts) {
        return FlagRules.of(flag, FlagText.parse(texts.unresolved(key)), type::decode, list -> {
            texts.secrets().onNamedIn(key, list.key());
            return FlagLists.read(list, texts);
        });
    }

    /** Both keys are at fault, so that whoever removed the list is notified too. For sealed rules, the list is not named. */
    private Resolution<FlagRules<T>> missing(String key, MissingListException list, @Nullable String secret) {
        if (secret != null) {
            return failed(key, WithheldException.reason("one of its lists has no value", secret));
        }
        return new Resolution.Failed<>(
                List.of(
                        new BindingError(key, BindingError.reason(list)),
                        new BindingError(list.key(), "it has no value, but " + key + " needs this list")),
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
