/**
 * Tests each promise about reads by each way to read: whoever is told of a revision reads at least that revision.
 *
 * <p>The table is {@link dev.confab.guarantees.Ways} by {@link dev.confab.guarantees.Promises}; a new way or promise is one more entry
 * there. Transactions are numbered, and each stores its number under the keys of some ways. So every read returns a number, which
 * {@link dev.confab.guarantees.Checker} compares with the number that the reader was told of. Read {@link
 * dev.confab.guarantees.ReadGuaranteesTest} first. Quarkus has a test of its own, in its module.
 */
@NullMarked
package dev.confab.guarantees;

import org.jspecify.annotations.NullMarked;
