package dev.confab.cli;

/** The node is of an earlier release, and does not know what the command has asked; nothing was written. */
public final class NodeTooOldException extends RefusedException {

    private static final long serialVersionUID = 1L;

    public NodeTooOldException(String message) {
        super(message);
    }
}
