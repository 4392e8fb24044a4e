/**
 * Serves flags by OpenFeature's remote evaluation protocol, OFREP, for {@code confab agent}. The port has no token, so only the answers of
 * the named flags may leave it. Read {@link dev.confab.cli.ofrep.OfrepHandler} first.
 */
@NullMarked
package dev.confab.cli.ofrep;

import org.jspecify.annotations.NullMarked;
