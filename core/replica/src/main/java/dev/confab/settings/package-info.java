/**
 * Typed values of the configuration. Read {@link dev.confab.settings.Setting} first, then {@link dev.confab.settings.ValueType}.
 */
@NullMarked
package dev.confab.settings;

import org.jspecify.annotations.NullMarked;
