/**
 * Confab in Spring Boot applications: starts the node that {@code confab.*} describes, makes its layers a property source, and gives
 * beans the values that change. Works with Spring Boot 3.3 and later. Besides {@link dev.confab.spring.Live} and {@link
 * dev.confab.spring.SourceValues}, it has only the classes that Spring finds by name; the work is done in {@code dev.confab.internal.spring}.
 * Read {@code NodeStarter} first.
 */
@NullMarked
package dev.confab.spring;

import org.jspecify.annotations.NullMarked;
