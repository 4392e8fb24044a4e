/**
 * Makes typed values of texts, and keeps them up to date. Read {@link dev.confab.internal.settings.SettingHub} first, then {@code Binding}.
 */
@NullMarked
package dev.confab.internal.settings;

import org.jspecify.annotations.NullMarked;
