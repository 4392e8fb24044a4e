package dev.confab.internal.state.rollout;

/** Marks the name of a bean that has read a value at its start, but is not known to have kept it. */
public final class RestartMark {

    /** Part of the bean's name, so that nodes and command lines of earlier releases show it too. Must not change. */
    private static final String POSSIBLY = " (possibly)";

    private RestartMark() {}

    public static String possibly(String bean) {
        return bean + POSSIBLY;
    }

    public static boolean isCertain(String bean) {
        return !bean.endsWith(POSSIBLY);
    }
}
