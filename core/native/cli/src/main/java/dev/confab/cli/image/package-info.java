/** What only the native executable needs. It starts in {@link dev.confab.cli.image.NativeMain}; the commands are those of the JVM. */
@NullMarked
package dev.confab.cli.image;

import org.jspecify.annotations.NullMarked;
