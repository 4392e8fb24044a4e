/** The commands for feature flags. The node evaluates them; read {@link dev.confab.cli.flag.FlagCommand} first. */
@NullMarked
package dev.confab.cli.flag;

import org.jspecify.annotations.NullMarked;
