/**
 * The HTTP/1.1 server of the status page, the HTTP API and OFREP: connections, their limits, and messages. It knows no route. Read {@link
 * dev.confab.internal.http.HttpListener} first.
 */
@NullMarked
package dev.confab.internal.http;

import org.jspecify.annotations.NullMarked;
