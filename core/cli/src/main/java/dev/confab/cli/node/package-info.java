/** The commands that run a node and show the state of all. Read {@link dev.confab.cli.node.NodeCommand} first. */
@NullMarked
package dev.confab.cli.node;

import org.jspecify.annotations.NullMarked;
