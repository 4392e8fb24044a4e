/** The commands for grants. Read {@link dev.confab.cli.access.AccessCommand} first. */
@NullMarked
package dev.confab.cli.access;

import org.jspecify.annotations.NullMarked;
