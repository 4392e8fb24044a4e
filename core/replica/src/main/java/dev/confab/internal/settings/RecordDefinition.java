package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredValues;
import java.util.Objects;

/** All keys under a prefix, as one record or interface. Equal by prefix, type and decoders; the fallback is the binder's defaults. */
record RecordDefinition<T>(String prefix, Binder<T> binder) implements SettingDefinition<T> {

    @Override
    public String name() {
        return KeyNames.allBelow(prefix);
    }

    @Override
    public Resolution<T> make(EffectiveTexts texts) {
        return binder.bind(texts, prefix);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RecordDefinition<?> that && prefix.equals(that.prefix) && binder.readsAs(that.binder);
    }

    @Override
    public int hashCode() {
        return Objects.hash(prefix, binder.type());
    }

    /** The constructor of a record is code of the application. */
    @Override
    public boolean isLight(LayeredValues present) {
        return false;
    }
}
