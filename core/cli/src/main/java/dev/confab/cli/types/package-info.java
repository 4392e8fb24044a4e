/**
 * The types and comments of an imported file: the warnings about those that get lost, and the rules that keep them. Read {@code ImportedFile} first.
 * Which type a stored text gets is decided by the agent's {@code ValueTypes}.
 */
@NullMarked
package dev.confab.cli.types;

import org.jspecify.annotations.NullMarked;
