/** The commands that keep a cluster equal to a directory. Read {@link dev.confab.cli.git.PlanCommand} first. */
@NullMarked
package dev.confab.cli.git;

import org.jspecify.annotations.NullMarked;
