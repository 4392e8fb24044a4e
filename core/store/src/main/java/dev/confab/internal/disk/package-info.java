/**
 * The check of format numbers, which all files of a node share. The formats themselves stay with their owners. Read {@link
 * dev.confab.internal.disk.FormatVersion} first.
 */
@NullMarked
package dev.confab.internal.disk;

import org.jspecify.annotations.NullMarked;
