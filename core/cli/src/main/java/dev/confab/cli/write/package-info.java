/** The commands that change values, rules and labels, and what they share. Read {@link dev.confab.cli.write.WriteCommand} first. */
@NullMarked
package dev.confab.cli.write;

import org.jspecify.annotations.NullMarked;
