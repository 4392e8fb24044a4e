package dev.confab.internal.state.rollout;

/** Marks the bean of a pending restart, if it is not certain that a restart is needed, or certain that none helps. */
public final class RestartMark {

    /** Part of the bean's name, so that nodes and command lines of earlier releases show it too. Must not change. */
    private static final String POSSIBLY = " (possibly)";

    private static final String WITHOUT_EFFECT = " (a restart does not help)";

    private static final String NOT_RUNNING = " (its reload command finds no running program)";

    private RestartMark() {}

    /** For a bean that has read a value at its start, but is not known to have kept it. */
    public static String possibly(String bean) {
        return bean + POSSIBLY;
    }

    /** In the order in which a list that may be cut shows them. */
    public enum Kind {
        CERTAIN,
        WITHOUT_EFFECT,
        POSSIBLE
    }

    public static Kind kindOf(String bean) {
        if (bean.endsWith(POSSIBLY)) {
            return Kind.POSSIBLE;
        }
        return mayHelp(bean) ? Kind.CERTAIN : Kind.WITHOUT_EFFECT;
    }

    public static boolean isCertain(String bean) {
        return kindOf(bean) == Kind.CERTAIN;
    }

    /** Takes the place of the bean for a key that has no effect, such as one that Quarkus fixes at build time. */
    public static String withoutEffect(String reason) {
        return reason + WITHOUT_EFFECT;
    }

    /** For a file of an agent that its program has not loaded. */
    public static String notRunning(String file) {
        return file + NOT_RUNNING;
    }

    /** Keeps only the mark, for a reader who may not learn of that application's beans. */
    public static String withoutName(String bean) {
        if (!mayHelp(bean)) {
            return withoutEffect("the application does not take it");
        } else if (isNotRunning(bean)) {
            return notRunning("a file");
        }
        return isCertain(bean) ? "a bean" : possibly("a bean");
    }

    public static boolean isNotRunning(String bean) {
        return bean.endsWith(NOT_RUNNING);
    }

    public static boolean mayHelp(String bean) {
        return !bean.endsWith(WITHOUT_EFFECT);
    }
}
