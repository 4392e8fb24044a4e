/**
 * The layers of a node as Spring's properties: their values, placeholders and secrets, and which of them changed or are hidden. Updating beans stays out. Read
 * {@link dev.confab.internal.spring.source.ConfabPropertySource} first.
 */
@NullMarked
package dev.confab.internal.spring.source;

import org.jspecify.annotations.NullMarked;
