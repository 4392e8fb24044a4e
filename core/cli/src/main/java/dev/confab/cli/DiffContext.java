package dev.confab.cli;

/** Whether a diff shows unchanged lines. They may hold a secret that no mask knows, and output that no person reads at once is often kept. */
public enum DiffContext {
    NONE(0),
    THREE_LINES(3);

    private final int lines;

    DiffContext(int lines) {
        this.lines = lines;
    }

    /** Returns context only for text on a terminal. */
    public static DiffContext of(ConfabCommand program) {
        return program.isTextOnTerminal() ? THREE_LINES : NONE;
    }

    int lines() {
        return lines;
    }
}
