/**
 * Files that a node follows and publishes. Read {@link dev.confab.source.FileSourceOptions} first, then {@link
 * dev.confab.source.FileSource}.
 */
@NullMarked
package dev.confab.source;

import org.jspecify.annotations.NullMarked;
