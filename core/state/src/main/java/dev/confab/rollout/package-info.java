/**
 * Gray release: who gets a change first, in which steps, and what came of it. Read {@link dev.confab.Rollout} first, which starts one.
 */
@NullMarked
package dev.confab.rollout;

import org.jspecify.annotations.NullMarked;
