/**
 * {@code confab agent}: a node that keeps files for programs that are not Java. Read {@link dev.confab.cli.agent.Agent} first. It uses
 * the same internals as the Spring integration.
 */
@NullMarked
package dev.confab.cli.agent;

import org.jspecify.annotations.NullMarked;
