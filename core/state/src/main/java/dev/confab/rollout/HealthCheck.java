package dev.confab.rollout;

/** The application's own test of whether it works; see {@link dev.confab.Confab#check}. */
@FunctionalInterface
public interface HealthCheck {

    /** Returns whether all is well. To throw means no, and so does taking longer than ten seconds. */
    boolean isHealthy() throws Exception;
}
