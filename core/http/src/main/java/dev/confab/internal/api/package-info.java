/**
 * The operations of the HTTP API, which the command line also runs in its own process. They read the node's stored state, and write through
 * {@code dev.confab} as an application does. Read {@link dev.confab.internal.api.Routes}
 * first, then {@link dev.confab.internal.api.Operations}.
 */
@NullMarked
package dev.confab.internal.api;

import org.jspecify.annotations.NullMarked;
