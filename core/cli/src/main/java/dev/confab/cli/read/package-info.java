/** The commands that show values and their history. Read {@link dev.confab.cli.read.GetCommand} first. */
@NullMarked
package dev.confab.cli.read;

import org.jspecify.annotations.NullMarked;
