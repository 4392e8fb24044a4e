/**
 * Rules for values. Read {@link dev.confab.schema.Rule} first; what breaks one is a {@link dev.confab.schema.Violation}.
 */
@NullMarked
package dev.confab.schema;

import org.jspecify.annotations.NullMarked;
