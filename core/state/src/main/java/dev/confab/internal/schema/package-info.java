/**
 * Whether values keep their rules. Pure, and the same on every Java platform, because every voter must come to the same answer: no regular
 * expression, no locale. Read {@link dev.confab.internal.schema.Schema} first.
 */
@NullMarked
package dev.confab.internal.schema;

import org.jspecify.annotations.NullMarked;
