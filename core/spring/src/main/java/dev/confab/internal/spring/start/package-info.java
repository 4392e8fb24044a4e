/**
 * Reads {@code confab.*}, and starts, shares and closes the node of an application. Spring's events arrive in {@code
 * dev.confab.spring.NodeStarter}. Read {@link dev.confab.internal.spring.start.RunningNode} first.
 */
@NullMarked
package dev.confab.internal.spring.start;

import org.jspecify.annotations.NullMarked;
