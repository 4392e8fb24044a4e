/**
 * The codes of what checks find, and which of them a writer overrules. The checks themselves stay out. Read {@link
 * dev.confab.internal.findings.Force} first.
 */
@NullMarked
package dev.confab.internal.findings;

import org.jspecify.annotations.NullMarked;
