/** A voter in plain Java, which the tests run natively and on the JVM. Read {@link dev.confab.nativetest.voter.Voter}. */
@NullMarked
package dev.confab.nativetest.voter;

import org.jspecify.annotations.NullMarked;
