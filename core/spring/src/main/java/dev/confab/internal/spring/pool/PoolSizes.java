package dev.confab.internal.spring.pool;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The sizes of a pool as HikariCP reads them at a start: a minimum that is missing or too large is the maximum. Immutable. */
@ConfigurationProperties("spring.datasource.hikari")
public record PoolSizes(
        @DefaultValue("" + PoolSizes.DEFAULT_MAXIMUM) int maximumPoolSize,
        @DefaultValue("" + Integer.MAX_VALUE) int minimumIdle) {

    static final int DEFAULT_MAXIMUM = 10;

    public PoolSizes {
        minimumIdle = Math.min(minimumIdle, maximumPoolSize);
    }

    public boolean isValid() {
        return maximumPoolSize >= 1 && minimumIdle >= 0;
    }
}
