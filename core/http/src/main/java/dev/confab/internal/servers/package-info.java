/**
 * Starts and closes the servers of a node. Their requests and answers stay out; see {@code api} and {@code statuspage}. Read {@link
 * dev.confab.internal.servers.HttpFrontEnds} first.
 */
@NullMarked
package dev.confab.internal.servers;

import org.jspecify.annotations.NullMarked;
