package dev.confab.internal.spring.update;

import dev.confab.internal.spring.pool.Pool;
import dev.confab.internal.spring.pool.PoolSizes;
import dev.confab.internal.spring.source.BoundNames;
import dev.confab.internal.spring.source.ChangedProperties;
import java.util.List;
import java.util.function.Supplier;

/** Brings changed sizes to a connection pool. */
final class PoolSizeUpdate implements Updatable {

    static final BoundNames KEYS = BoundNames.of(PoolSizes.class);

    private final Pool pool;
    private final Supplier<PoolSizes> wanted;

    PoolSizeUpdate(Pool pool, Supplier<PoolSizes> wanted) {
        this.pool = pool;
        this.wanted = wanted;
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return KEYS.isTouchedBy(changed);
    }

    @Override
    public boolean update(ChangedProperties changed) {
        PoolSizes sizes = wanted.get();
        if (!sizes.isValid()) {
            return false;
        }
        pool.resize(sizes);
        return true;
    }

    @Override
    public List<Failure> failures() {
        return List.of(new Failure(this::isTouchedBy, "expected maximum-pool-size >= 1 and minimum-idle >= 0"));
    }

    @Override
    public String toString() {
        return "HikariDataSource (spring.datasource.hikari)";
    }
}
