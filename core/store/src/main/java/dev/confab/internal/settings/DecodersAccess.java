package dev.confab.internal.settings;

import dev.confab.internal.access.ApiAccess;
import dev.confab.settings.Decoders;
import java.util.Map;

/** What a {@link Binder} needs of {@link Decoders}. */
public interface DecodersAccess {

    ApiAccess<DecodersAccess> DECODERS = ApiAccess.to(Decoders.class);

    Map<Class<?>, TypeDecoder<?>> byType(Decoders decoders);
}
