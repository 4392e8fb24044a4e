/**
 * Reads {@code confab.*}, and starts, shares and closes the node of an application, and sets up its log again. Spring's events arrive in {@code
 * dev.confab.spring.NodeStarter}. Read {@link dev.confab.internal.spring.start.RunningNode} first.
 */
@NullMarked
package dev.confab.internal.spring.start;

import org.jspecify.annotations.NullMarked;
