/** How commands reach the operations, through a URL or their own node. What they print stays out. Read {@link dev.confab.cli.client.ClusterClient} first. */
@NullMarked
package dev.confab.cli.client;

import org.jspecify.annotations.NullMarked;
