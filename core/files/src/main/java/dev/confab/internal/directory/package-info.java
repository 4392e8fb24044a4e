/**
 * Reads a directory with a file of values and a schema file for each namespace, for {@code confab plan} and for a node in memory.
 * Comparing it with a cluster stays out. Read {@link dev.confab.internal.directory.ConfigDirectory} first.
 */
@NullMarked
package dev.confab.internal.directory;

import org.jspecify.annotations.NullMarked;
