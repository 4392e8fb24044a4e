/**
 * Regular expressions and JSON Schema, each checked against values within a budget that is the same on every machine. For the node that
 * writes, never for voters. Read {@link dev.confab.internal.validation.Regex} first, then {@link dev.confab.internal.validation.JsonDocument}.
 */
@NullMarked
package dev.confab.internal.validation;

import org.jspecify.annotations.NullMarked;
