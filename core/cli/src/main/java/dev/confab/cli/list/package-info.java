/** The commands that read and change a list as a whole. Read {@link dev.confab.cli.list.ListCommand} first. */
@NullMarked
package dev.confab.cli.list;

import org.jspecify.annotations.NullMarked;
