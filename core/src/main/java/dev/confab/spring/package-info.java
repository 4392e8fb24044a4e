/**
 * Confab in Spring Boot applications: starts the node that {@code confab.*} describes, makes its layers a property source, and gives
 * beans the values that change. Nothing outside this package names Spring. Works with Spring Boot 4.1, 4.0
 * and 3.5: types that moved between them are not named here. To see how an application starts read {@code NodeStarter}.
 */
@NullMarked
package dev.confab.spring;

import org.jspecify.annotations.NullMarked;
