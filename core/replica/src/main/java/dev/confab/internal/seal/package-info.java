/**
 * Encrypts and decrypts single values, reads keys, and keeps secrets out of exceptions. The only package that names Bouncy Castle, an optional dependency. Read {@link
 * dev.confab.internal.seal.Envelope} first.
 */
@NullMarked
package dev.confab.internal.seal;

import org.jspecify.annotations.NullMarked;
