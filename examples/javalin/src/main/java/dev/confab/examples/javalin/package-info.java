/** A service on Javalin whose values come from Confab. */
@NullMarked
package dev.confab.examples.javalin;

import org.jspecify.annotations.NullMarked;
