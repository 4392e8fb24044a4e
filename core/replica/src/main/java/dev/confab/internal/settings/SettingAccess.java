package dev.confab.internal.settings;

import dev.confab.internal.access.ApiAccess;
import dev.confab.settings.Setting;
import org.jspecify.annotations.Nullable;

/** What a {@link SettingUpdater} needs of its {@link Setting}. */
public interface SettingAccess {

    ApiAccess<SettingAccess> SETTING = ApiAccess.to(Setting.class);

    <T> Setting<T> create(SettingUpdater<T> updater, SettingValue<T> first);

    /** Returns what can be read without making it; null while it rests. */
    <T> @Nullable SettingValue<T> present(Setting<T> setting);

    /** @param next null to have the value made when it is read next */
    <T> void show(Setting<T> setting, @Nullable SettingValue<T> next);
}
