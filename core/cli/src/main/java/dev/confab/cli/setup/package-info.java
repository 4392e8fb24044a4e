/**
 * The commands that make the certificates and options of a cluster on machines. They contact nobody. Read {@link
 * dev.confab.cli.setup.InitCommand} first.
 */
@NullMarked
package dev.confab.cli.setup;

import org.jspecify.annotations.NullMarked;
