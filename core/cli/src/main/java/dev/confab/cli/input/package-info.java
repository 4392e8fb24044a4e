/** The formats that only {@code confab import} reads, by way of one that the library knows. Start at {@link ImportFormat}. */
@NullMarked
package dev.confab.cli.input;

import org.jspecify.annotations.NullMarked;
