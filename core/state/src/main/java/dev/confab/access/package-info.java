/**
 * Who may change what: rights, grants, tokens and their failures. Grants are changed through {@link dev.confab.Access}; read that first.
 */
@NullMarked
package dev.confab.access;

import org.jspecify.annotations.NullMarked;
