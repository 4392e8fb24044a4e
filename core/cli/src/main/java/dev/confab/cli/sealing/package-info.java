/** The commands for sealed values, and private keys. Read {@link dev.confab.cli.sealing.SealingCommand} first. */
@NullMarked
package dev.confab.cli.sealing;

import org.jspecify.annotations.NullMarked;
