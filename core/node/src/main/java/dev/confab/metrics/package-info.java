/**
 * The metrics of a node, as text for Prometheus or in a registry of Micrometer. Read {@link dev.confab.metrics.ConfabMetrics} first.
 */
@NullMarked
package dev.confab.metrics;

import org.jspecify.annotations.NullMarked;
