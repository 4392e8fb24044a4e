/**
 * Keeps a node working in a JVM that runs out of heap, threads or descriptors, and says when it does not work. How a part is repaired
 * stays with that part. Read {@link dev.confab.internal.supervision.Supervisor} first.
 */
@NullMarked
package dev.confab.internal.supervision;

import org.jspecify.annotations.NullMarked;
