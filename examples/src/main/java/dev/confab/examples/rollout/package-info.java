/** Gray release: a good value, a bad one, and one for some users. */
@NullMarked
package dev.confab.examples.rollout;

import org.jspecify.annotations.NullMarked;
