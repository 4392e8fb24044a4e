/**
 * Makes typed values of texts, keeps them up to date, and says which keys they do not get. Read {@link dev.confab.internal.settings.SettingHub} first, then {@code Binding}.
 */
@NullMarked
package dev.confab.internal.settings;

import org.jspecify.annotations.NullMarked;
