package dev.confab.internal.settings;

import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.flags.FlagRules;
import dev.confab.settings.Flag;
import dev.confab.settings.Setting;

/** Makes a {@link Flag}. */
public interface FlagAccess {

    ApiAccess<FlagAccess> FLAG = ApiAccess.to(Flag.class);

    <T> Flag<T> of(Setting<FlagRules<T>> rules);
}
