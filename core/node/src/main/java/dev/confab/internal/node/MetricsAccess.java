package dev.confab.internal.node;

import dev.confab.internal.access.ApiAccess;
import dev.confab.metrics.ConfabMetrics;

/** Makes the {@link ConfabMetrics} of a node. */
public interface MetricsAccess {

    ApiAccess<MetricsAccess> METRICS = ApiAccess.to(ConfabMetrics.class);

    ConfabMetrics of(Instance instance);
}
