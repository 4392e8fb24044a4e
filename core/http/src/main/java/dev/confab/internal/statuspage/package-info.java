/**
 * The page that shows a node and its cluster to people and probes, over HTTP. It only reads. A {@link
 * dev.confab.internal.statuspage.StatusReport} holds what is shown; HTML, text and JSON are written from it. Read {@link
 * dev.confab.internal.statuspage.PageRouter} first.
 */
@NullMarked
package dev.confab.internal.statuspage;

import org.jspecify.annotations.NullMarked;
