/** Which forward proxy an outgoing HTTP request takes, for backups and clients. Read {@code ProxySettings} first. Sends nothing itself. */
@NullMarked
package dev.confab.internal.proxy;

import org.jspecify.annotations.NullMarked;
