package dev.confab.internal.settings;

import dev.confab.internal.access.ApiAccess;
import dev.confab.settings.ValueType;

/** What settings need of a {@link ValueType}. */
public interface ValueTypeAccess {

    ApiAccess<ValueTypeAccess> TYPE = ApiAccess.to(ValueType.class);

    <T> TypeDecoder<T> decoder(ValueType<T> type);
}
