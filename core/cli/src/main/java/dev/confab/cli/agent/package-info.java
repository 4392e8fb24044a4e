/**
 * {@code confab agent}: a node that keeps files for programs that are not Java. Read {@link dev.confab.cli.agent.Agent} first. Other
 * commands use a node as clients do; this one is to its node what a framework is, so it may use the same internals.
 */
@NullMarked
package dev.confab.cli.agent;

import org.jspecify.annotations.NullMarked;
