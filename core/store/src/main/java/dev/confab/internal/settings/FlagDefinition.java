package dev.confab.internal.settings;

import dev.confab.internal.flags.FlagRules;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.flags.Placeholder;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.seal.WithheldException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
            return new Resolution.Made<>(rules(key, texts), texts.origin(key));
        } catch (BrokenList e) {
            return new Resolution.Failed<>(e.failed.faults(), e.failed.spoilt());
        } catch (MissingList e) {
            return missing(key, e, texts.secrets().secretIn(key));
        } catch (IllegalArgumentException e) {
            return failed(key, BindingError.reason(e, texts.secrets().secretIn(key)));
        }
    }

    private FlagRules<T> rules(String key, EffectiveTexts texts) {
        return FlagRules.of(flag, FlagText.parse(texts.unresolved(key)), type::decode, list -> {
            texts.secrets().onNamedIn(key, list.key());
            return items(list, texts);
        });
    }

    /** Both keys are at fault, so that whoever has removed the list is told too. Sealed rules do not name it. */
    private Resolution<FlagRules<T>> missing(String key, MissingList list, @Nullable String secret) {
        if (secret != null) {
            return failed(key, WithheldException.reason("one of its lists has no value", secret));
        }
        return new Resolution.Failed<>(
                List.of(
                        new BindingError(key, BindingError.reason(list)),
                        new BindingError(list.key, "it has no value, but " + key + " needs this list")),
                Set.of(key));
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
            throw new BrokenList(failed);
        }
        return list.fallback().map(LIST::decode).orElseThrow(() -> new MissingList(key));
    }

    /** Rules may have thousands of items. */
    @Override
    public boolean isLight(LayeredValues present) {
        return false;
    }

    /** The list's own keys are at fault. */
    private static final class BrokenList extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        private final transient Resolution.Failed<?> failed;

        BrokenList(Resolution.Failed<?> failed) {
            super("its list cannot be read: " + failed.faults().get(0));
            this.failed = failed;
        }
    }

    private static final class MissingList extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        private final String key;

        MissingList(String key) {
            super("its list " + key + " has no value; set that key, or write ${" + key
                    + ":} for a list that may be missing");
            this.key = key;
        }
    }
}
