/**
 * What voters know of encrypted values: which prefixes are sealed to which public key, and how a sealed text looks. Encryption stays out.
 * Read {@link dev.confab.internal.state.seal.Seals} first.
 */
@NullMarked
package dev.confab.internal.state.seal;

import org.jspecify.annotations.NullMarked;
