/**
 * The keys and the exception of encrypted values. Prefixes are sealed through {@link dev.confab.Sealing}; read that first.
 */
@NullMarked
package dev.confab.sealing;

import org.jspecify.annotations.NullMarked;
