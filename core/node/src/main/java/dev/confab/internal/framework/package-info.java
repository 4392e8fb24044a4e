/**
 * What Spring Boot, Quarkus and {@code Confab.startFromEnvironment} share: starting the node of an application, and reporting on it. It names neither
 * framework. Read {@link dev.confab.internal.framework.NodeLauncher} first.
 */
@NullMarked
package dev.confab.internal.framework;

import org.jspecify.annotations.NullMarked;
