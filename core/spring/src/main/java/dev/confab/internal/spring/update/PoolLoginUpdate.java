package dev.confab.internal.spring.update;

import dev.confab.internal.spring.pool.Login;
import dev.confab.internal.spring.pool.LoginProperties;
import dev.confab.internal.spring.pool.LoginRotation;
import dev.confab.internal.spring.pool.LoginTrial;
import dev.confab.internal.spring.pool.Pool;
import dev.confab.internal.spring.source.BoundNames;
import dev.confab.internal.spring.source.ChangedProperties;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Brings a changed user and password to a connection pool. */
final class PoolLoginUpdate implements Updatable {

    static final BoundNames KEYS = BoundNames.of(LoginProperties.class);

    /** Ends before the node gives up on the update, so that the rejection names the cause. */
    private static final Duration TRIAL_MAX = Duration.ofSeconds(7);

    private final LoginRotation rotation;
    private final Supplier<Login> wanted;
    private List<Failure> failures = List.of();

    PoolLoginUpdate(Pool pool, Supplier<Login> wanted) {
        this.rotation = new LoginRotation(pool, new LoginTrial(pool, TRIAL_MAX), System::nanoTime);
        this.wanted = wanted;
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return KEYS.isTouchedBy(changed);
    }

    @Override
    public boolean update(ChangedProperties changed) {
        failures = rotation.follow(wanted.get()).stream()
                .map(reason -> new Failure(this::isTouchedBy, reason))
                .toList();
        return failures.isEmpty();
    }

    @Override
    public List<Failure> failures() {
        return failures;
    }

    @Override
    public Optional<Duration> retryAfter() {
        return rotation.retryAfter();
    }

    @Override
    public String toString() {
        return "HikariDataSource (spring.datasource)";
    }
}
