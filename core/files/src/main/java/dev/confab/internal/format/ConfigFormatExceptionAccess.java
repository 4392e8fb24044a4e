package dev.confab.internal.format;

import dev.confab.format.ConfigFormatException;
import dev.confab.internal.access.ApiAccess;
import org.jspecify.annotations.Nullable;

/** Makes each {@link ConfigFormatException} that a reader throws. */
public interface ConfigFormatExceptionAccess {

    ApiAccess<ConfigFormatExceptionAccess> EXCEPTION = ApiAccess.to(ConfigFormatException.class);

    /** @param at null where the reason concerns the file as a whole */
    ConfigFormatException create(String source, @Nullable Position at, String reason);
}
