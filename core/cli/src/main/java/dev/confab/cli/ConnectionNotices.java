package dev.confab.cli;

import java.util.function.Consumer;

/** Tells the user of a long-running command when it has lost the cluster, and when it has it again. Not thread-safe. */
public final class ConnectionNotices {
    /** What stands for the state of a node that the command does not reach. */
    public static final String UNREACHED = "isolated";

    private final Consumer<String> user;
    private boolean isLost;

    public ConnectionNotices(Consumer<String> user) {
        this.user = user;
    }

    /** Takes the node's state as the header {@code Confab-Connection} has it. */
    public void onConnection(String now) {
        if (isLost && now.equals("ready")) {
            isLost = false;
            user.accept("the cluster is back; what changed meanwhile is printed too");
        } else if (!isLost && (now.equals(UNREACHED) || now.equals("degraded"))) {
            isLost = true;
            user.accept("lost the cluster: " + (now.equals(UNREACHED) ? "no node answers" : "no leader answers")
                    + ", so changes may be missing; still trying");
        }
    }
}
