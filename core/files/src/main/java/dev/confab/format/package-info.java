/**
 * Configuration files: properties, YAML and JSON as flat maps, and back. Read {@link dev.confab.format.ConfigFormat} first; {@link
 * dev.confab.format.ConfigFile} reads from disk.
 */
@NullMarked
package dev.confab.format;

import org.jspecify.annotations.NullMarked;
