/**
 * Feature flags through OpenFeature. It needs {@code dev.openfeature:sdk}, which no other package does. Read {@link
 * dev.confab.openfeature.ConfabProvider} first.
 */
@NullMarked
package dev.confab.openfeature;

import org.jspecify.annotations.NullMarked;
