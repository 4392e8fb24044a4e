package dev.confab.writemodel;

import java.io.IOException;

/** What happens in the middle of a burst. */
enum Fault {
    NONE,
    TRANSFER_LEADERSHIP,
    KILL_LEADER,
    KILL_WRITER,
    CLOSE_WRITER;

    void strike(Nodes nodes, int writer, int leader) throws IOException {
        switch (this) {
            case NONE -> {}
            case TRANSFER_LEADERSHIP -> nodes.get(leader).transferLeadership("node-" + (leader + 1) % Nodes.VOTERS);
            case KILL_LEADER -> nodes.kill(leader);
            case KILL_WRITER -> nodes.kill(writer);
            case CLOSE_WRITER -> nodes.beginClose(writer);
        }
    }

    /** Whether a write may end as not written, or as indeterminate. */
    boolean mayInterrupt() {
        return this != NONE && this != TRANSFER_LEADERSHIP;
    }
}
