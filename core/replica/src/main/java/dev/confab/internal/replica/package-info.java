/**
 * Each node's own copy of the configuration, applied in the one order, its copy on disk, the bundle that stands in for it, its decrypted view, and namespaces in
 * layers. Who agrees on commits and how they spread stay out. Read {@link dev.confab.internal.replica.Replica} first.
 */
@NullMarked
package dev.confab.internal.replica;

import org.jspecify.annotations.NullMarked;
