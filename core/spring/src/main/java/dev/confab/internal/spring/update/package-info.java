/**
 * Finds out which beans read a changed property, and updates them or reports that they need a restart. Read {@link
 * dev.confab.internal.spring.update.PropertyUpdates} first; for {@code @Value} read {@code ValueBean}, for restarts {@code ContextRestarts},
 * and for Spring Cloud {@code RefreshableLibrary}.
 */
@NullMarked
package dev.confab.internal.spring.update;

import org.jspecify.annotations.NullMarked;
