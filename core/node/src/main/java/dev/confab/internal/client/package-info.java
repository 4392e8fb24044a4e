/**
 * An application outside the cluster, which reads its layers through the HTTP API of any node. The serving side is in {@code api}. Read
 * {@link dev.confab.internal.client.Client} first.
 */
@NullMarked
package dev.confab.internal.client;

import org.jspecify.annotations.NullMarked;
