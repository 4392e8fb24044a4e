/** Permissions: a voter, an application and a user with a token. Read {@link dev.confab.examples.access.Permissions} first. */
@NullMarked
package dev.confab.examples.access;

import org.jspecify.annotations.NullMarked;
