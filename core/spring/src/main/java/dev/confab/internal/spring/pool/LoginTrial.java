package dev.confab.internal.spring.pool;

import dev.confab.internal.spring.source.BindFailure;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Tries a login on one connection. That gets its own thread, because a driver may wait for ever. Confined to one update at a time. */
public final class LoginTrial {

    /** How many threads may be left behind in a driver. */
    static final int HANGING_MAX = 16;

    private final Pool pool;
    private final Duration timeout;
    private final List<Thread> threads = new ArrayList<>();

    /**
     * Why a login failed.
     *
     * @param cause without any value
     * @param mayLockAccount false if it certainly did not reach the database
     */
    record Failure(String cause, boolean mayLockAccount) {}

    public LoginTrial(Pool pool, Duration timeout) {
        this.pool = pool;
        this.timeout = timeout;
    }

    /** Returns empty if it worked. */
    Optional<Failure> run(Login login) {
        threads.removeIf(thread -> !thread.isAlive());
        if (threads.size() >= HANGING_MAX) {
            return Optional.of(new Failure(HANGING_MAX + " earlier logins still hang", false));
        }
        FutureTask<?> trial = start(login);
        try {
            trial.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(
                    BindFailure.chain(e).stream().anyMatch(LoginTrial::isUnreachable)
                            ? new Failure("the database is unreachable", false)
                            : new Failure(describe(Objects.requireNonNull(e.getCause())), true));
        } catch (TimeoutException e) {
            return Optional.of(new Failure("no answer within " + timeout.toSeconds() + " s", true));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(new Failure("interrupted", true));
        } finally {
            trial.cancel(true);
        }
    }

    private FutureTask<?> start(Login login) {
        FutureTask<?> trial = new FutureTask<>(() -> {
            pool.connect(login);
            return true;
        });
        Thread thread = new Thread(trial, "confab-login-trial");
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
        return trial;
    }

    /** The SQLState does not tell: some drivers use class 08 for a wrong password too. */
    private static boolean isUnreachable(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException;
    }

    /** A driver's message may quote the password. */
    private static String describe(Throwable failure) {
        String type = failure.getClass().getSimpleName();
        if (!(failure instanceof SQLException sql)) {
            return type;
        }
        return (sql.getSQLState() == null ? type : "SQLState " + sql.getSQLState())
                + (sql.getErrorCode() == 0 ? "" : ", error " + sql.getErrorCode());
    }
}
