/**
 * Keeps what users wrote as text in logs, terminals and JSON. Read {@link dev.confab.internal.text.Escapes}. HTML and shell quoting stay
 * with the status page, which alone needs them.
 */
@NullMarked
package dev.confab.internal.text;

import org.jspecify.annotations.NullMarked;
