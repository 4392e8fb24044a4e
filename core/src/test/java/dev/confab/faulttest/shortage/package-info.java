/**
 * Tests that a node works again in all its parts after its JVM has run out of something, with injected errors and with real shortages.
 * Read {@code CheckedCluster} first.
 */
package dev.confab.faulttest.shortage;
