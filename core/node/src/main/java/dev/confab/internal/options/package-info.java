/**
 * The options of a node as properties, for Spring Boot and {@code confab node}. Where the properties come from stays out.
 * Read {@link dev.confab.internal.options.OptionTable} first.
 */
@NullMarked
package dev.confab.internal.options;

import org.jspecify.annotations.NullMarked;
