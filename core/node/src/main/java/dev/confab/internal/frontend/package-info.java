/**
 * What a node knows of its status page and its HTTP API: their options, and how to start them. The servers stay out; they are in the
 * module {@code core/http}. Read {@link dev.confab.internal.frontend.FrontEnds} first.
 */
@NullMarked
package dev.confab.internal.frontend;

import org.jspecify.annotations.NullMarked;
