package dev.confab.cli;

/** What the exit code of the program says; the same in every release. */
public final class ExitCode {

    public static final int DONE = 0;

    /**
     * A schema, a limit, a condition or a person said no, or there is no such thing: nothing was written. Or the command was carried out,
     * but its output was lost or a node rejects the value; the message says so.
     */
    public static final int REFUSED = 1;

    /** The command line or a value on it is not right. */
    public static final int WRONG_CALL = 2;

    /** The cluster did not answer in time, or nobody leads it. */
    public static final int NO_QUORUM = 3;

    private ExitCode() {}
}
