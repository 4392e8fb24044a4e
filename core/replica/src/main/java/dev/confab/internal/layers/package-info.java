/**
 * The names of an application's layers, for nodes, the HTTP API and the command line. Their values stay out.
 * Read {@link dev.confab.internal.layers.LayerList} first.
 */
@NullMarked
package dev.confab.internal.layers;

import org.jspecify.annotations.NullMarked;
