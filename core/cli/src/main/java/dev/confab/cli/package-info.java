/**
 * The command line. Most commands are clients of the HTTP API's operations, which run on another node, or on one that the command starts for a
 * moment. Read {@link dev.confab.cli.ConfabCommand} first, then {@link dev.confab.cli.ClusterCommand} and {@link dev.confab.cli.client.ClusterClient}.
 */
@NullMarked
package dev.confab.cli;

import org.jspecify.annotations.NullMarked;
