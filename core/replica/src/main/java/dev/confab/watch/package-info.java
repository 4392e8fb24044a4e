/**
 * Listeners: what to hear of, and what is told. Read {@link dev.confab.watch.Watch} first, then {@link dev.confab.watch.WatchEvent}.
 */
@NullMarked
package dev.confab.watch;

import org.jspecify.annotations.NullMarked;
