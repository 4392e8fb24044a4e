/** Encrypted values: a writer without the key, two tenants and a rotation. Read {@link dev.confab.examples.secrets.Secrets}. */
@NullMarked
package dev.confab.examples.secrets;

import org.jspecify.annotations.NullMarked;
