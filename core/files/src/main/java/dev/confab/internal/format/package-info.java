/**
 * Readers and writers of properties, YAML and JSON, and Spring Boot's rules for profiles, documents and lists. Namespaces, commits and types of
 * values stay out. Called through {@link dev.confab.format.ConfigFormat}. Read {@link dev.confab.internal.format.ProfileFilter} first, then
 * {@code Overlay}, which lays documents over each other. Comments are read apart from values; {@code KeyComments} gives them to keys.
 */
@NullMarked
package dev.confab.internal.format;

import org.jspecify.annotations.NullMarked;
