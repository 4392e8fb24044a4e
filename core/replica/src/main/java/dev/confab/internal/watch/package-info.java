/**
 * Brings changes to listeners, one mailbox each. Read {@link dev.confab.internal.watch.WatchHub} first.
 */
@NullMarked
package dev.confab.internal.watch;

import org.jspecify.annotations.NullMarked;
