/**
 * Compares files with a cluster, and keeps the result from undoing a safeguard. It works on the views of the API, so the same code runs in a node
 * and in the command line. Reading files and writing stay out. Read {@link dev.confab.internal.api.plan.Planner} first.
 */
@NullMarked
package dev.confab.internal.api.plan;

import org.jspecify.annotations.NullMarked;
